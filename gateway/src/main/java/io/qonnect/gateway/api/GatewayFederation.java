package io.qonnect.gateway.api;

import io.qonnect.client.change.ApplicationChangeService;
import io.qonnect.client.view.FederationView;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets the {@link ApplicationChangeService} read the gateway's model, and write with the gateway's producer. */
public record GatewayFederation(FederationModel model, UserChangeWriter writer)
        implements ApplicationChangeService.Federation {
    @Override
    public <T> T read(Function<FederationView, T> query) {
        return model.read(state -> query.apply(state.view()));
    }

    @Override
    public long send(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        return writer.spec(application, value, headers);
    }

    @Override
    public List<Wish> keptVersions(AppKey application) {
        return model.read(state -> state.versions().wishes(application));
    }
}

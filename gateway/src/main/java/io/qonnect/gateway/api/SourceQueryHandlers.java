package io.qonnect.gateway.api;

import io.qonnect.client.source.ReceivedReading;
import io.qonnect.client.source.SourceLister;
import io.qonnect.client.source.SourceStatus;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.reading.Reading;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operation that lists the sources of readings. Every user sees the readings about clusters, as every user sees all clusters. */
final class SourceQueryHandlers {
    private final GatewayModels models;

    SourceQueryHandlers(GatewayModels models) {
        this.models = models;
    }

    ApiReply list(ApiRequest request) {
        List<ReceivedReading> visible = models.past().readings(request.now()).stream()
                .filter(one -> isVisible(one.reading(), request.rights()))
                .toList();
        List<SourceStatus> all =
                models.present().read(state -> SourceLister.list(state.view(), visible, request.now()));
        return ApiReply.json(ResultPage.of(
                request, all.stream().filter(one -> request.matchesSearch(one.source())), SourceStatus::source));
    }

    /** A malformed record, which has no reading, needs the right to view all namespaces, because its refusal may quote any name. */
    private static boolean isVisible(@Nullable Reading reading, Rights rights) {
        if (reading == null) {
            return rights.view().all();
        }
        ComponentKey component = reading.subject().component();
        return component == null || rights.mayView(component.application().namespace());
    }
}

package io.qonnect.gateway.api;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.ChangeAccess;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.operation.Operation;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Lets the operations of the API and of the hub read the gateway's model, and write with the gateway's producer. */
public record GatewayFederation(FederationModel model, UserChangeWriter writer) {
    private static final SuggestedCommandFormatter COMMANDS = new SuggestedCommandFormatter("qonnect", "");

    /** Begins a change of the hub, whose API server has checked the rights of the author. */
    public ChangeContext changeOfHub(ChangeHeaders headers, Instant now) {
        return new ChangeContext(new Access(model, writer, headers.author(), Rights.ALL, now), headers, COMMANDS);
    }

    ChangeContext change(ApiRequest request, Rights rights, ChangeHeaders conditions) {
        return new ChangeContext(
                new Access(model, writer, request.user().name(), rights, request.now()), conditions, COMMANDS);
    }

    /** Runs an operation that makes no version, and returns its receipt. */
    ApiReply run(ApiRequest request, Operation<?> operation, @Nullable AppKey application) {
        List<Warning> warnings = new ArrayList<>();
        RecordPosition at = operation.run(change(request, request.rights(), ChangeHeaders.NONE), warnings::add);
        return ApiReply.accepted(new ChangeReceipt(at.topic(), at.offset(), application, null, warnings));
    }

    private record Access(
            FederationModel model,
            UserChangeWriter writer,
            @Nullable String author,
            Rights rights,
            Instant now) implements ChangeAccess {
        @Override
        public FederationView view(Predicate<String> topics) {
            return model.read(state -> {
                FederationView copy = new FederationView();
                copy.copyFrom(state.view(), topics, rights);
                return copy;
            });
        }

        @Override
        public void readKeptVersions(ApplicationVersionCollector collector) {
            var _ = model.read(state -> {
                collector.copyFrom(state.versions(), rights::shows);
                return collector;
            });
        }

        @Override
        public void require(Right right) {
            if (!rights.allows(right)) {
                throw new ApiError(
                        403,
                        "You may not " + right.action("this namespace")
                                + ". Log in, or ask an operator for the right.");
            }
        }

        @Override
        public long write(ToLongFunction<UserChangeWriter> record) {
            return record.applyAsLong(writer);
        }
    }
}

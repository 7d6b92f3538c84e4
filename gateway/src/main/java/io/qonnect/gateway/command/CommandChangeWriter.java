package io.qonnect.gateway.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.access.RecordPosition;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RegistrationWriter;
import io.qonnect.client.view.FederationView;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.api.UserChangeWriter;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes the changes of one command. Each is checked against the user's rights here, whatever the command has checked, and gets the verified author. */
final class CommandChangeWriter {
    /** How long a command waits for its change to reach the model, so that the user's next command sees the change. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private final FederationModel model;
    private final UserChangeWriter writer;
    private final CommandUser user;
    private final WorkTurn turn;
    private final InstantSource clock;

    CommandChangeWriter(
            FederationModel model, UserChangeWriter writer, CommandUser user, WorkTurn turn, InstantSource clock) {
        this.turn = turn;
        this.model = model;
        this.writer = writer;
        this.user = user;
        this.clock = clock;
    }

    RecordPosition spec(AppKey application, byte @Nullable [] value, ChangeHeaders headers) {
        user.requireChange(application.namespace());
        return write(Topics.SPECS, () -> writer.spec(application, value, verified(headers)));
    }

    /** Writes a tenant. Its limits bind those who may change its namespace, so that right is not enough. */
    RecordPosition tenant(String namespace, JsonNode document, ChangeHeaders headers) {
        user.requireOperate();
        user.requireChangeEverywhere();
        return write(Topics.SPECS, () -> writer.tenant(namespace, document, verified(headers)));
    }

    RecordPosition order(OperatorOrder order) {
        String namespace = order.application() != null ? order.application().namespace() : order.namespace();
        if (namespace != null) {
            user.requireChange(namespace);
        } else if (order.kind() == OperatorOrder.Kind.Resume) {
            user.requireOperate();
        } else {
            user.requireChangeEverywhere();
        }
        return write(Topics.ORDERS, () -> writer.order(order, user.name()));
    }

    RecordPosition cluster(String name, UnaryOperator<ClusterRegistration> change) {
        user.requireOperate();
        // fails with the command's own messages, which the writer would replace
        ClusterRegistration changed = change.apply(model.read(state -> RegistrationWriter.of(state.view(), name)));
        RecordPosition at = write(Topics.CLUSTERS, () -> writer.cluster(name, change, user.name()));
        settle(view -> changed.equals(view.clusters().get(name)));
        return at;
    }

    /** Waits a short time for the model to show a change. The change is written whether or not it does. */
    void settle(Predicate<FederationView> shows) {
        try {
            var unused = model.await(state -> Optional.of(true).filter(any -> shows.test(state.view())), SETTLE_TIME);
        } catch (InterruptedException cancelled) {
            throw CommandRunner.cancelled();
        }
    }

    private ChangeHeaders verified(ChangeHeaders headers) {
        return ChangeHeaders.by(user.name()).expecting(headers.expected()).takingOver(headers.takeOver());
    }

    /** Writes a record to a topic, all of which have one partition. */
    private RecordPosition write(String topic, LongSupplier send) {
        if (Thread.currentThread().isInterrupted()) {
            throw CommandRunner.cancelled();
        }
        if (!model.isCurrent(clock.instant())) {
            throw RequestFailed.notAccepted(
                    "Kafka does not answer the gateway, so nothing was changed. Try again later.");
        }
        turn.end();
        try {
            return new RecordPosition(topic, 0, send.getAsLong());
        } catch (ApiError failed) {
            String why = String.valueOf(failed.getMessage());
            throw failed.status() == 504 ? RequestFailed.unknown(why) : RequestFailed.notAccepted(why);
        }
    }
}

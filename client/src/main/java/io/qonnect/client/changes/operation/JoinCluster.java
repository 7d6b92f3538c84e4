package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.util.Optional;

/**
 * Registers a cluster. A member may repeat its own registration.
 *
 * @param ifAbsent whether any member of that name keeps its registration
 * @param renew whether a member keeps its registration, and is to be invited again
 */
public record JoinCluster(ClusterRegistration registration, boolean ifAbsent, boolean renew)
        implements Operation<ClusterRegistration> {
    @Override
    public Right right() {
        return Right.OPERATE;
    }

    public Optional<ClusterRegistration> member(ChangeContext context) {
        return Optional.ofNullable(
                context.view(ViewTopic.Clusters).registrations().get(registration.name()));
    }

    /** Whether a member keeps the registration that the plan has, so that nothing is to be sent. */
    public boolean keepsMember(ChangeContext context) {
        return (ifAbsent || renew) && member(context).isPresent();
    }

    @Override
    public Plan<ClusterRegistration> plan(ChangeContext context) {
        String name = ClusterRegistrationEditor.requireValid(registration).name();
        ClusterRegistration present = member(context).orElse(registration);
        // --if-absent changes nothing, and must not fail the upgrade of a chart
        if (renew || !ifAbsent) {
            ClusterRegistrationEditor.requireNotRevoked(present);
        }
        if (renew && present.forgotten()) {
            throw RequestFailed.notAccepted(
                    name + " was given up, and gets no invitation. Let its replacement join with a new name.");
        }
        if (!keepsMember(context) && !present.equals(registration)) {
            throw RequestFailed.notAccepted(name + " is a member already, with another registration. Change that with `"
                    + context.commands().of("set cluster " + name + " FIELD=VALUE") + "`.");
        }
        return new Plan<>(
                present,
                ConnectivityHints.warning(present, context.commands()).stream().toList());
    }

    @Override
    public RecordPosition write(ChangeContext context, ClusterRegistration planned) {
        return context.write(Topics.CLUSTERS, writer -> writer.registration(planned.name(), Json.bytes(planned)));
    }
}

package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.topic.Topics;
import java.util.List;

/** An operation that edits the registration of a cluster. */
public interface ClusterOperation extends Operation<ClusterRegistration> {
    String cluster();

    /** Runs the guards, and returns the new registration. The write calls this again, on whatever registration is the newest then. */
    ClusterRegistration edit(ClusterRegistration old);

    default List<Warning> warnings(ChangeContext context, ClusterRegistration old) {
        return List.of();
    }

    @Override
    default Right right() {
        return Right.OPERATE;
    }

    @Override
    default Plan<ClusterRegistration> plan(ChangeContext context) {
        ClusterRegistration old = ClusterRegistrationEditor.find(context.view(ViewTopic.Clusters), cluster());
        return new Plan<>(ClusterRegistrationEditor.requireValid(edit(old)), warnings(context, old));
    }

    @Override
    default RecordPosition write(ChangeContext context, ClusterRegistration planned) {
        String author = context.headers().author();
        RecordPosition at = context.write(Topics.CLUSTERS, writer -> writer.cluster(cluster(), this::edit, author));
        context.access().settle(view -> planned.equals(view.registrations().get(cluster())));
        return at;
    }
}

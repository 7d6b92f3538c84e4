package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.cluster.ClusterRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Changes what is declared of a cluster. An empty value takes a declaration back. */
public record SetCluster(String cluster, Map<String, String> values) implements ClusterOperation {
    @Override
    public ClusterRegistration edit(ClusterRegistration old) {
        return ClusterRegistrationEditor.apply(old, values);
    }

    @Override
    public List<Warning> warnings(ChangeContext context, ClusterRegistration old) {
        ClusterRegistration changed = edit(old);
        List<Warning> warnings = new ArrayList<>();
        if (!changed.connectivityOrNone().equals(old.connectivityOrNone())) {
            ConnectivityHints.warning(changed, context.commands()).ifPresent(warnings::add);
        }
        context.viewIfAllowed(ViewTopic.Clusters, ViewTopic.Profiles)
                .ifPresent(view -> warnings.addAll(IgnoredInput.ofDeclaration(old, changed, view)));
        return warnings;
    }
}

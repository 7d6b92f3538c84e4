package io.qonnect.admission.manifest;

import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.DidYouMean;
import java.util.Map;
import java.util.stream.Stream;

/** Suggests alternatives for kinds that an application must not contain. */
final class RefusedKindHints {
    private static final String WORKLOAD = "Write a Deployment, or a Job for what comes to an end";

    private static final String CLUSTER_SCOPED_HINT =
            "Write a %s for what it needs in its own namespace; rights in the whole cluster"
                    + " are for the operators of the cluster to give to its ServiceAccount, which may stay";

    private static final Map<String, String> ALTERNATIVES = Map.of(
            "Pod",
            WORKLOAD,
            "ReplicaSet",
            WORKLOAD,
            "ReplicationController",
            WORKLOAD,
            "Namespace",
            "Remove it: the agent makes the namespace of the application",
            "ClusterRole",
            CLUSTER_SCOPED_HINT.formatted("Role"),
            "ClusterRoleBinding",
            CLUSTER_SCOPED_HINT.formatted("RoleBinding"),
            "CustomResourceDefinition",
            "Have the operators of the cluster install it, and remove it here; objects of its kind may stay");

    private RefusedKindHints() {}

    static String suggestAlternative(String kind) {
        String suggestion = DidYouMean.hint(
                kind,
                Stream.of(ManifestKind.values())
                        .filter(k -> k != ManifestKind.Custom)
                        .map(ManifestKind::name)
                        .toList());
        return ALTERNATIVES.getOrDefault(
                kind,
                suggestion.isEmpty() ? "Remove it; what is the cluster's own is set up by its operators" : suggestion);
    }
}

package io.qonnect.admission.manifest;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects pod requirements that only some nodes meet, such as a GPU or a node label. Placement ignores such
 * requirements, so the pod could stay pending in one cluster after another. The requirements are accepted if the
 * component selects its clusters by name or label.
 */
public final class NodeRequirementCheck {

    /**
     * The node selector keys that are accepted with the value {@code linux}. Many public manifests use them, and
     * QONNECT supports only Linux nodes anyway.
     */
    private static final Set<String> OS_LABEL_KEYS = Set.of("kubernetes.io/os", "beta.kubernetes.io/os");

    private final ValueChecks checks;

    public NodeRequirementCheck(ValueChecks checks) {
        this.checks = checks;
    }

    /**
     * Rejects node requirements, such as a GPU, in the objects' pods. Does nothing if {@code affinity} selects clusters
     * by name or label, because the user has then said which clusters are suitable.
     */
    public void check(List<Manifest> objects, ClusterAffinity affinity) {
        if (affinity.clusterNames().isEmpty() && affinity.matchLabels().isEmpty()) {
            objects.stream()
                    .filter(object -> object.kind().countsAsRequest())
                    .flatMap(object -> object.podTemplate().stream())
                    .flatMap(template -> template.field("spec").stream())
                    .forEach(this::checkPod);
        }
    }

    private void checkPod(LocatedValue pod) {
        pod.field("nodeName").ifPresent(this::refuse);
        pod.field("nodeSelector").stream()
                .flatMap(labels -> labels.fields().stream())
                .filter(label -> !OS_LABEL_KEYS.contains(label.key())
                        || !"linux".equals(label.value().textValue()))
                .forEach(this::refuse);
        pod.field("affinity")
                .flatMap(affinity -> affinity.field("nodeAffinity"))
                .flatMap(nodes -> nodes.field("requiredDuringSchedulingIgnoredDuringExecution"))
                .ifPresent(this::refuse);
        checkResources(pod);
        for (String list : List.of("containers", "initContainers")) {
            pod.field(list).ifPresent(containers -> containers.items().forEach(this::checkResources));
        }
    }

    private void checkResources(LocatedValue at) {
        Optional<LocatedValue> resources = at.field("resources");
        for (String section : List.of("requests", "limits")) {
            resources.flatMap(r -> r.field(section)).stream()
                    .flatMap(amounts -> amounts.fields().stream())
                    .filter(amount -> PodResourceCheck.isResource(amount.key()))
                    .filter(amount -> !PodResourceCheck.EVERYWHERE.contains(amount.key())
                            && !"0".equals(amount.value().asText()))
                    .forEach(this::refuse);
        }
    }

    private void refuse(LocatedValue at) {
        if (!checks.problems().isFull()) {
            checks.add(at.problem(
                    ErrorCodes.NOT_EVERYWHERE,
                    "asks for what not every node has",
                    "clusters are chosen without a look at it, unless the component says which have it",
                    "Name them in its placement.clusterAffinity, by clusterNames or labelSelector"));
        }
    }
}

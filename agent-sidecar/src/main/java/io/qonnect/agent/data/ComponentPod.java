package io.qonnect.agent.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.LabelSelectorMatcher;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.cluster.Resources;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One pod of a component, as its manifests describe it.
 *
 * @param workload the Deployment, StatefulSet or CronJob
 * @param index the ordinal, or the number of the replica
 * @param expected false = the pod is scaled down, and only its claims exist
 * @param claims the claims that the pod mounts
 * @param nodeClaims those of the claims that only one node can mount at a time
 */
public record ComponentPod(JsonNode workload, int index, boolean expected, Set<String> claims, Set<String> nodeClaims) {
    public static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    public JsonNode spec() {
        return ManifestKind.podTemplate(workload).path("spec");
    }

    public Stream<JsonNode> containers() {
        return Stream.of("initContainers", "containers")
                .flatMap(list -> spec().path(list).valueStream());
    }

    public Stream<JsonNode> hostPorts() {
        return containers()
                .flatMap(container -> container.path("ports").valueStream())
                .filter(port -> port.path("hostPort").asInt() > 0);
    }

    /** Returns the required terms of {@code podAffinity} or {@code podAntiAffinity}. */
    public Stream<JsonNode> requiredTerms(String affinity) {
        return spec().path("affinity").path(affinity).path(REQUIRED).valueStream();
    }

    /** Whether an affinity term or a spread constraint selects this pod. */
    public boolean isSelectedBy(JsonNode term) {
        return term.hasNonNull("labelSelector")
                && LabelSelectorMatcher.matches(
                        term.path("labelSelector"),
                        ManifestKind.podTemplate(workload).at("/metadata/labels"));
    }

    /** Returns the request of the pods that run all the time, which is the room that a stop frees. */
    public static Resources steadyRequest(List<ComponentPod> pods) {
        return pods.stream()
                .filter(ComponentPod::isSteady)
                .map(ComponentPod::request)
                .reduce(Resources.ZERO, Resources::plus);
    }

    /** Returns the room that a node needs for some pods. The pods of CronJobs can take turns, so only the largest counts. */
    public static Resources peakRequest(List<ComponentPod> pods) {
        boolean anyExpected = pods.stream().anyMatch(ComponentPod::expected);
        return pods.stream()
                .filter(pod -> !pod.isSteady() && pod.expected == anyExpected)
                .map(ComponentPod::request)
                .reduce(Resources.ZERO, Resources::maxWith)
                .plus(steadyRequest(pods));
    }

    public boolean isSteady() {
        return expected && DataObjects.isWorkload(workload);
    }

    private Resources request() {
        return PodRequestCalculator.of(ManifestKind.podTemplate(workload));
    }
}

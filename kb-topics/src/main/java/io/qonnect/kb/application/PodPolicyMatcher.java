package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import java.util.Map;
import java.util.Set;

/**
 * Says whether a network policy, a disruption budget or an autoscaler applies to the pods of a component. Such an
 * object has an effect only in the cluster of those pods.
 */
public final class PodPolicyMatcher {

    /** The kinds that select pods by their labels, each with its selector. */
    private static final Map<String, String> SELECTORS =
            Map.of("NetworkPolicy", "/spec/podSelector", "PodDisruptionBudget", "/spec/selector");

    /** The kinds that name one workload, each with its reference. */
    private static final Map<String, String> AUTOSCALERS = Map.of(
            "HorizontalPodAutoscaler", "/spec/scaleTargetRef",
            "ScaledObject.keda.sh", "/spec/scaleTargetRef",
            "VerticalPodAutoscaler.autoscaling.k8s.io", "/spec/targetRef");

    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob");

    private PodPolicyMatcher() {}

    /** Whether the object, as {@link ObjectIds} names it, is a network policy, a disruption budget or an autoscaler. */
    public static boolean isPolicy(String id) {
        return SELECTORS.containsKey(ObjectIds.kind(id)) || isAutoscaler(id);
    }

    public static boolean isAutoscaler(String id) {
        return AUTOSCALERS.containsKey(ObjectIds.kind(id));
    }

    /** Whether the object is a policy that applies to pods of the component. */
    public static boolean appliesTo(JsonNode policy, ComponentSpec component) {
        String kind = ObjectIds.kind(ObjectIds.of(policy));
        String reference = AUTOSCALERS.get(kind);
        if (reference != null) {
            return component.manifests().stream().anyMatch(object -> isTarget(policy.at(reference), object));
        }
        String selector = SELECTORS.get(kind);
        // A NetworkPolicy without a selector applies to all pods, a budget without one to none.
        return selector != null
                && component.entry() == null
                && (policy.at(selector).isObject() || kind.equals("NetworkPolicy"))
                && component.manifests().stream()
                        .filter(PodPolicyMatcher::mayRunPods)
                        .anyMatch(object ->
                                LabelSelectorMatcher.matches(policy.at(selector), podLabels(object, component)));
    }

    /** Whether a reference names the object. KEDA's kind defaults to Deployment, and Kubernetes ignores the case. */
    private static boolean isTarget(JsonNode reference, JsonNode object) {
        return reference
                        .path("kind")
                        .asText("Deployment")
                        .equalsIgnoreCase(object.path("kind").asText())
                && reference.path("name").equals(object.at("/metadata/name"));
    }

    /** Whether an object runs pods, or is a custom resource whose operator may run some. */
    private static boolean mayRunPods(JsonNode object) {
        String id = ObjectIds.of(object);
        return WORKLOADS.contains(ObjectIds.kind(id)) || (ObjectIds.isCustom(id) && !ObjectIds.isShareable(id));
    }

    private static JsonNode podLabels(JsonNode object, ComponentSpec component) {
        ObjectNode labels = JsonNodeFactory.instance.objectNode().put("qonnect.io/component", component.name());
        return ServiceSelectorMatcher.podLabels(object) instanceof ObjectNode own ? labels.setAll(own) : labels;
    }
}

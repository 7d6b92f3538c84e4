package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says where an object takes effect, and so where it must be applied, whichever component lists it.
 *
 * @param field the path of the selector, reference or hosts
 */
public record ObjectScope(Target target, String field) {

    /** The things that an object can follow. */
    public enum Target {
        /** The pods that a selector matches. */
        PODS,
        /** The workload that a reference names. */
        WORKLOAD,
        /** The proxies that a selector matches, or all of the namespace. Such an object decides who may call whom. */
        GUARDED_PROXIES,
        /** The same, for an object without which pods are no less protected. */
        PROXIES,
        /** The proxies that call a host, and the host's own pods, whose gateway needs the subsets. */
        HOST,
        /** The same, and the Gateways that the route names. */
        ROUTED_HOST
    }

    private static final String SELECTOR = "/spec/selector/matchLabels";
    private static final String WORKLOAD_SELECTOR = "/spec/workloadSelector/labels";
    private static final String PARENTS = "/spec/parentRefs";

    private static final Map<String, ObjectScope> BY_KIND = Map.ofEntries(
            row("NetworkPolicy", Target.PODS, "/spec/podSelector"),
            row("PodDisruptionBudget", Target.PODS, "/spec/selector"),
            row("HorizontalPodAutoscaler", Target.WORKLOAD, "/spec/scaleTargetRef"),
            row("ScaledObject.keda.sh", Target.WORKLOAD, "/spec/scaleTargetRef"),
            row("VerticalPodAutoscaler.autoscaling.k8s.io", Target.WORKLOAD, "/spec/targetRef"),
            row("AuthorizationPolicy.security.istio.io", Target.GUARDED_PROXIES, SELECTOR),
            row("PeerAuthentication.security.istio.io", Target.GUARDED_PROXIES, SELECTOR),
            row("RequestAuthentication.security.istio.io", Target.GUARDED_PROXIES, SELECTOR),
            row("WasmPlugin.extensions.istio.io", Target.GUARDED_PROXIES, SELECTOR),
            row("EnvoyFilter.networking.istio.io", Target.GUARDED_PROXIES, WORKLOAD_SELECTOR),
            row("Sidecar.networking.istio.io", Target.GUARDED_PROXIES, WORKLOAD_SELECTOR),
            row("ProxyConfig.networking.istio.io", Target.PROXIES, SELECTOR),
            row("Telemetry.telemetry.istio.io", Target.PROXIES, SELECTOR),
            row("WorkloadEntry.networking.istio.io", Target.PROXIES, SELECTOR),
            row("ServiceEntry.networking.istio.io", Target.HOST, "/spec/hosts"),
            row("DestinationRule.networking.istio.io", Target.HOST, "/spec/host"),
            row("VirtualService.networking.istio.io", Target.ROUTED_HOST, "/spec/hosts"),
            row("HTTPRoute.gateway.networking.k8s.io", Target.ROUTED_HOST, PARENTS),
            row("GRPCRoute.gateway.networking.k8s.io", Target.ROUTED_HOST, PARENTS),
            row("TCPRoute.gateway.networking.k8s.io", Target.ROUTED_HOST, PARENTS),
            row("TLSRoute.gateway.networking.k8s.io", Target.ROUTED_HOST, PARENTS));

    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob");

    private static Map.Entry<String, ObjectScope> row(String kind, Target target, String field) {
        return Map.entry(kind, new ObjectScope(target, field));
    }

    /** Returns the scope of an object, as {@link ObjectIds} names it; empty = the object stays with its component. */
    static Optional<ObjectScope> of(String id) {
        return Optional.ofNullable(BY_KIND.get(ObjectIds.kind(id)));
    }

    private static boolean follows(String id, Target... targets) {
        return of(id).filter(scope -> Arrays.asList(targets).contains(scope.target))
                .isPresent();
    }

    /** Whether an object only configures pods, or calls to them. */
    public static boolean isPolicy(String id) {
        return of(id).isPresent();
    }

    public static boolean isAutoscaler(String id) {
        return follows(id, Target.WORKLOAD);
    }

    public static boolean isRoute(String id) {
        return follows(id, Target.ROUTED_HOST);
    }

    /** Whether an object configures the proxies of a mesh. */
    public static boolean isOfMesh(String id) {
        return isPolicy(id) && !follows(id, Target.PODS, Target.WORKLOAD);
    }

    /** Whether an object of a mesh decides who may call whom. */
    public static boolean isAccessPolicy(String id) {
        return follows(id, Target.GUARDED_PROXIES);
    }

    /** Whether an object must be there before the first pod starts, and until the last has ended. */
    public static boolean outlastsPods(String id) {
        return (isOfMesh(id) && !isRoute(id)) || ObjectIds.kind(id).equals("NetworkPolicy");
    }

    /** Whether an object that {@link #outlastsPods} selects pods with some labels. A rule for a host selects none. */
    public static boolean selectsPods(JsonNode policy, JsonNode labels) {
        return of(ObjectIds.of(policy))
                .filter(scope -> switch (scope.target) {
                    case PODS -> LabelSelectorMatcher.matches(policy.at(scope.field), labels);
                    case GUARDED_PROXIES, PROXIES -> LabelSelectorMatcher.hasAll(policy.at(scope.field), labels);
                    default -> false;
                })
                .isPresent();
    }

    /** Whether an object outside a mesh applies to pods of a component. {@link MeshObjectFinder} answers for the others. */
    public static boolean appliesTo(JsonNode policy, ComponentSpec component) {
        return of(ObjectIds.of(policy))
                .filter(scope -> switch (scope.target) {
                    case WORKLOAD ->
                        component.manifests().stream().anyMatch(object -> isTarget(policy.at(scope.field), object));
                    case PODS -> selects(policy, policy.at(scope.field), component);
                    default -> false;
                })
                .isPresent();
    }

    /** Whether a selector matches pods of a component. Without one, a NetworkPolicy applies to all pods, and a budget to none. */
    private static boolean selects(JsonNode policy, JsonNode selector, ComponentSpec component) {
        return component.entry() == null
                && (selector.isObject() || policy.path("kind").asText().equals("NetworkPolicy"))
                && component.manifests().stream()
                        .filter(ObjectScope::mayRunPods)
                        .anyMatch(object -> LabelSelectorMatcher.matches(selector, podLabels(object, component)));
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
    static boolean mayRunPods(JsonNode object) {
        String id = ObjectIds.of(object);
        return WORKLOADS.contains(ObjectIds.kind(id)) || (ObjectIds.isCustom(id) && !ObjectIds.mayBeShared(id));
    }

    static JsonNode podLabels(JsonNode object, ComponentSpec component) {
        ObjectNode labels = JsonNodeFactory.instance.objectNode().put("qonnect.io/component", component.name());
        return ServiceSelectorMatcher.podLabels(object) instanceof ObjectNode own ? labels.setAll(own) : labels;
    }
}

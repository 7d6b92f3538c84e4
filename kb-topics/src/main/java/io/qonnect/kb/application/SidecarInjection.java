package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.application.manifest.ServiceSelectorMatcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads from manifests whether Istio gives pods its proxy, by the rules of Istio's injector. */
public final class SidecarInjection {

    public static final String ENABLED = "istio-injection";
    public static final String REVISION = "istio.io/rev";

    /** The labels that an application may ask for on its namespace. */
    public static final List<String> NAMESPACE_LABELS = List.of(ENABLED, REVISION);

    private static final String INJECT = "sidecar.istio.io/inject";

    private SidecarInjection() {}

    /** Returns whether the pods of an object get a proxy; empty = that depends on labels that others give the namespace. */
    public static Optional<Boolean> of(JsonNode workload, ComponentSpec component) {
        if (isIstioGateway(workload)) {
            return Optional.of(true);
        }
        JsonNode template = ManifestKind.podTemplate(workload);
        JsonNode labels = ServiceSelectorMatcher.podLabels(workload);
        String inject = labels.path(INJECT)
                .asText(template.at("/metadata/annotations").path(INJECT).asText());
        Map<String, String> namespace = component.namespaceLabels();
        if (inject.equals("false") || "disabled".equals(namespace.get(ENABLED))) {
            return Optional.of(false);
        }
        return !namespace.isEmpty() || labels.path(INJECT).asText().equals("true") || labels.has(REVISION)
                ? Optional.of(true)
                : Optional.empty();
    }

    /** Returns the objects of a component that may run pods. A Gateway of Istio's own kind only configures pods of others. */
    public static Stream<JsonNode> workloads(ComponentSpec component) {
        return component.manifests().stream()
                .filter(object -> isIstioGateway(object)
                        || (component.entry() == null
                                && ObjectScope.mayRunPods(object)
                                && !EntryObjectFinder.isEntryPoint(object)));
    }

    /** Whether the manifests ask for a proxy in some pod of a component. */
    public static boolean isRequested(ComponentSpec component) {
        return workloads(component).anyMatch(workload -> of(workload, component).orElse(false));
    }

    /** Whether some pod of a component does not refuse the proxy. */
    static boolean isPossible(ComponentSpec component) {
        return workloads(component).anyMatch(workload -> of(workload, component).orElse(true));
    }

    /** Whether the application's access policies are meant for a component. An application that asks for no proxy at all relies on a namespace that others have labelled. */
    public static boolean isIntended(ComponentSpec component, List<ComponentSpec> all) {
        return isRequested(component)
                || (isPossible(component) && all.stream().noneMatch(SidecarInjection::isRequested));
    }

    /** Whether an object is a Gateway for which Istio starts proxies in the application's namespace. */
    static boolean isIstioGateway(JsonNode object) {
        return object.at("/spec/gatewayClassName").asText().startsWith("istio");
    }
}

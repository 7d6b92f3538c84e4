package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Renders a Service for a caller's cluster with the name of a Service that runs elsewhere, so that the caller can keep
 * using that name.
 */
public final class StandInServiceRenderer {
    /** Annotations with this prefix tell the proxies of callers how to treat a Service. */
    private static final String ISTIO_ANNOTATIONS = "networking.istio.io/";

    /** Matches the annotations that would make a second cluster publish the Service's name, or scrape its pods again. */
    private static final Pattern ORIGINAL_ONLY =
            Pattern.compile("external-dns\\.(alpha\\.)?kubernetes\\.io/|prometheus\\.io/");

    private StandInServiceRenderer() {}

    /**
     * Returns a Service with the original's name and ports that selects no pods. The driver supplies its endpoints.
     *
     * @param besideCopy whether the result replaces the original in the same cluster; only then does it keep the
     *     original's node ports and load balancer
     */
    public static ObjectNode standIn(ProvidedService service, boolean besideCopy) {
        ObjectNode standIn = service.object(LinkObjectKind.SERVICE, service.name());
        for (String part : besideCopy ? List.of("labels", "annotations") : List.of("labels")) {
            if (service.manifest().path("metadata").path(part) instanceof ObjectNode own) {
                standIn.withObject("/metadata/" + part).setAll(own);
            }
        }
        ObjectNode spec = service.spec().deepCopy();
        standIn.set("spec", spec);
        if (service.isAlias()) {
            return standIn;
        }
        // with externalTrafficPolicy Local, a node would drop the calls for pods that are elsewhere
        spec.remove(List.of("externalTrafficPolicy", "healthCheckNodePort"));
        if (!besideCopy) {
            spec.retain("ports", "sessionAffinity", "sessionAffinityConfig");
            spec.path("ports").forEach(port -> ((ObjectNode) port).remove("nodePort"));
            if (service.spec().path("ipFamilyPolicy").asText().endsWith("DualStack")) {
                // a single-stack cluster would reject RequireDualStack
                spec.put("ipFamilyPolicy", "PreferDualStack");
            }
            service.manifest().at("/metadata/annotations").properties().stream()
                    .filter(annotation -> annotation.getKey().startsWith(ISTIO_ANNOTATIONS))
                    .forEach(annotation -> standIn.withObject("/metadata/annotations")
                            .set(annotation.getKey(), annotation.getValue()));
            if (service.isHeadless()) {
                spec.put("clusterIP", "None");
            }
        }
        spec.putObject("selector").put(LinkLabels.STANDS_IN_FOR, service.name());
        return standIn;
    }

    /**
     * Adds the annotations that tell the controller of an Ingress or route how to call the Service, such as its protocol or sticky sessions.
     */
    public static void addControllerAnnotations(ObjectNode standIn, ProvidedService service) {
        service.manifest().at("/metadata/annotations").properties().stream()
                .filter(annotation ->
                        !ORIGINAL_ONLY.matcher(annotation.getKey()).lookingAt())
                .forEach(annotation ->
                        standIn.withObject("/metadata/annotations").set(annotation.getKey(), annotation.getValue()));
    }
}

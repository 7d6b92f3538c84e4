package io.qonnect.kb.camel;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines from the manifest of a Camel K Integration or Pipe what the object requires of its cluster. */
public final class CamelManifestInspector {
    /** Matches the name of a Kamelet in an endpoint, and the endpoint's options. */
    private static final Pattern KAMELET_URI =
            Pattern.compile("^kamelet:(?://)?([a-z0-9][-a-z0-9.]*)(?:/[^?]*)?(?:\\?(.*))?$");

    /**
     * Names that refer to no Kamelet: {@code kamelet:source} and {@code kamelet:sink} are the ends of a Kamelet's own
     * route.
     */
    private static final Set<String> RESERVED = Set.of("source", "sink");

    private CamelManifestInspector() {}

    public static boolean isIntegration(JsonNode manifest) {
        return isCamelKObject(manifest, "Integration") || isCamelKObject(manifest, "Pipe");
    }

    public static boolean isKamelet(JsonNode manifest) {
        return isCamelKObject(manifest, "Kamelet");
    }

    private static boolean isCamelKObject(JsonNode object, String kind) {
        return object.path("apiVersion").asText().startsWith("camel.apache.org/")
                && object.path("kind").asText().equals(kind);
    }

    /** Whether the operator builds the image, because the object names neither an image nor a kit. */
    public static boolean isBuiltByOperator(JsonNode integration) {
        return !CamelTraitEditor.of(integration, "container").has("image")
                && !integration.path("spec").has("integrationKit")
                && !integration.at("/spec/integration").has("integrationKit");
    }

    /** Whether the operator creates a ScaledObject of KEDA for an integration. */
    public static boolean isScaledByKeda(JsonNode integration) {
        return CamelTraitEditor.of(integration, "keda").path("enabled").asBoolean();
    }

    /**
     * Returns the Kamelets that an integration needs from its cluster, as {@code NAME} or {@code NAMESPACE/NAME}. The
     * result is empty if the integration has its own jars, image or route templates, because these may provide any
     * Kamelet.
     */
    public static Set<String> kamelets(JsonNode integration) {
        JsonNode spec = integration.path("spec");
        Set<String> names = new TreeSet<>();
        boolean ownJars = spec.findValues("dependencies").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(dependency -> !dependency.asText().startsWith("camel:"));
        if (ownJars || !isBuiltByOperator(integration) || spec.findValue("routeTemplate") != null) {
            return names;
        }
        for (JsonNode ref : spec.findValues("ref")) {
            if (ref.path("kind").asText().equals("Kamelet")) {
                names.add((ref.has("namespace") ? ref.path("namespace").asText() + "/" : "")
                        + ref.path("name").asText());
            }
        }
        for (String field : List.of("uri", "to", "from")) {
            for (JsonNode uri : spec.findValues(field)) {
                Matcher kamelet = KAMELET_URI.matcher(uri.asText());
                if (kamelet.matches()
                        && !RESERVED.contains(kamelet.group(1))
                        && !String.valueOf(kamelet.group(2)).contains("kameletNamespace")) {
                    names.add(kamelet.group(1));
                }
            }
        }
        return names;
    }
}

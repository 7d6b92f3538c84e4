package io.qonnect.planner.connectivity.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/**
 * A Service of a component that other components can call.
 *
 * @param manifest the Service as the application spec has it
 */
public record ProvidedService(ComponentSpec component, JsonNode manifest, MeshUse mesh) {
    private static final String SUFFIX = "-qonnect";
    private static final int MAX_NAME = 63;
    private static final int HASH_LENGTH = 8;

    /** Returns a Service without regard to a mesh. */
    public static ProvidedService of(ComponentSpec component, JsonNode manifest) {
        return new ProvidedService(component, manifest, MeshUse.NONE);
    }

    public String name() {
        return manifest.at("/metadata/name").asText();
    }

    public String namespace() {
        return manifest.at("/metadata/namespace").asText();
    }

    public JsonNode spec() {
        return manifest.path("spec");
    }

    public boolean isHeadless() {
        return spec().path("clusterIP").asText().equals("None");
    }

    /** Whether the Service has the type ExternalName, and so is the same in every cluster. */
    public boolean isAlias() {
        return spec().path("type").asText().equals("ExternalName");
    }

    /** Whether the component has an object of that kind that meets the condition. */
    public boolean componentHas(String kind, Predicate<JsonNode> condition) {
        return component.manifests().stream()
                .anyMatch(object -> object.path("kind").asText().equals(kind) && condition.test(object));
    }

    /**
     * Returns the name of the objects that QONNECT adds for this Service, such as {@code web-qonnect}. A long name is
     * shortened with a hash to fit into a DNS label.
     */
    public String linkName() {
        String name = name();
        int maxPrefixLength = MAX_NAME - SUFFIX.length();
        return (name.length() <= maxPrefixLength ? name : name.substring(0, maxPrefixLength - HASH_LENGTH) + hash(name))
                + SUFFIX;
    }

    /** Returns a stable hash of the text: eight hex digits. */
    public static String hash(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_LENGTH);
    }

    /**
     * Creates a manifest without a spec in this Service's namespace. The {@link Links#LINK} label names the Service's
     * component.
     */
    public ObjectNode object(LinkObjectKind kind, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        object.putObject("metadata")
                .put("name", name)
                .put("namespace", namespace())
                .putObject("labels")
                .put(Links.LINK, component.name());
        return object;
    }
}

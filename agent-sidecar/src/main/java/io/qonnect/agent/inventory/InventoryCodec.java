package io.qonnect.agent.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts an {@link AppInventory} to a ConfigMap and back. */
public final class InventoryCodec {
    /** Label of the ConfigMaps that store an {@link AppInventory}. */
    public static final String LABEL = "qonnect.io/inventory";

    private static final String PREFIX = "qonnect-";
    private static final String APPLICATION = "application";
    private static final String NAMESPACE_CREATED = "namespaceCreated";
    private static final String COMPONENT = "component.";

    private InventoryCodec() {}

    /** Returns the name of an application's ConfigMap. */
    public static String name(AppKey application) {
        return PREFIX + application.namespace() + "." + application.name();
    }

    /** Returns the ConfigMap. The inventory's resource version, if it has one, is a precondition for the write. */
    public static ObjectNode encode(AppInventory inventory, String namespace, Map<String, String> labels) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", "v1").put("kind", "ConfigMap");
        ObjectNode metadata = object.putObject("metadata");
        metadata.put("name", name(inventory.application())).put("namespace", namespace);
        if (inventory.resourceVersion() != null) {
            metadata.put("resourceVersion", inventory.resourceVersion());
        }
        ObjectNode labelsNode = metadata.putObject("labels").put(LABEL, "true");
        labels.forEach(labelsNode::put);
        ObjectNode data = object.putObject("data");
        data.put(APPLICATION, inventory.application().toString());
        data.put(NAMESPACE_CREATED, Boolean.toString(inventory.namespaceCreated()));
        inventory.components().forEach((name, entry) -> data.put(COMPONENT + name, Json.text(entry)));
        return object;
    }

    /**
     * Reads a ConfigMap; empty = its name is not that of an inventory. Invalid content is reported as the inventory's
     * problem.
     */
    public static Optional<AppInventory> decode(JsonNode object) {
        String name = object.path("metadata").path("name").asText();
        int dot = name.indexOf('.');
        if (!name.startsWith(PREFIX) || dot < 0) {
            return Optional.empty();
        }
        AppKey application;
        try {
            application = new AppKey(name.substring(PREFIX.length(), dot), name.substring(dot + 1));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        return Optional.of(decode(application, object));
    }

    private static AppInventory decode(AppKey application, JsonNode object) {
        JsonNode data = object.path("data");
        String version = object.path("metadata").path("resourceVersion").asText();
        Map<String, InventoryEntry> components = new TreeMap<>();
        String problem = data.path(APPLICATION).asText().equals(application.toString())
                ? null
                : "the inventory " + name(application) + " does not belong to " + application;
        for (Map.Entry<String, JsonNode> field : data.properties()) {
            if (field.getKey().startsWith(COMPONENT)) {
                try {
                    byte[] text = field.getValue().asText().getBytes(StandardCharsets.UTF_8);
                    components.put(field.getKey().substring(COMPONENT.length()), Json.read(text, InventoryEntry.class));
                } catch (UnreadableRecordException e) {
                    problem = "entry " + field.getKey() + " of the inventory " + name(application) + " is "
                            + e.getMessage();
                }
            }
        }
        boolean created = data.path(NAMESPACE_CREATED).asText().equals("true");
        return new AppInventory(application, version, created, components, problem);
    }
}

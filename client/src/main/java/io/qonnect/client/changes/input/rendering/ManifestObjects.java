package io.qonnect.client.changes.input.rendering;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import java.util.List;
import java.util.stream.Stream;

/** Functions for Kubernetes objects of any kind. */
public final class ManifestObjects {
    private ManifestObjects() {}

    /** Returns kind and name, such as {@code Deployment web}. */
    public static String name(LocatedValue object) {
        return object.value().path("kind").asText() + " "
                + object.value().path("metadata").path("name").asText();
    }

    /** Returns the objects of a file; empty = the file cannot be parsed, which its reader reports. */
    public static Stream<JsonNode> in(byte[] file) {
        return StrictDocumentParser.readFile(file).value().orElse(List.of()).stream()
                .flatMap(ManifestObjects::flat)
                .map(LocatedValue::value);
    }

    /** Returns the items of a List, as {@code kubectl get} prints it; for any other object, the object itself. */
    public static Stream<LocatedValue> flat(LocatedValue object) {
        boolean list = object.value().path("kind").asText().endsWith("List")
                && object.value().path("items").isArray()
                && !object.value().has("spec");
        return list
                ? object.field("items").stream()
                        .flatMap(items -> items.items().stream())
                        .flatMap(ManifestObjects::flat)
                : Stream.of(object);
    }
}

package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a component's {@code ignoreDifferences}: fields that QONNECT sets when it creates an object, and then
 * leaves to others.
 *
 * @param kind kind of the objects
 * @param name name of the object; null = all objects of the kind in the component
 * @param jsonPointers the fields, as in RFC 6901: {@code /spec/replicas}
 * @param onMove what a move does while one of the fields differs from the manifest
 */
public record IgnoredFields(String kind, @Nullable String name, List<String> jsonPointers, OnMove onMove) {

    /** The effect of a move on a value that somebody else has set. A new copy starts with the manifest's value. */
    public enum OnMove {
        /** The move waits until the field has the manifest's value again. */
        @JsonEnumDefaultValue
        Wait,
        /** The move goes ahead, and the value is lost. */
        Reset
    }

    public IgnoredFields {
        jsonPointers = List.copyOf(jsonPointers);
        onMove = onMove == null ? OnMove.Wait : onMove;
    }

    public boolean matches(JsonNode object) {
        return object.path("kind").asText().equals(kind)
                && (name == null || object.at("/metadata/name").asText().equals(name));
    }
}

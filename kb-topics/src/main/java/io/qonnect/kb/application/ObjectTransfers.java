package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The objects that pass between an application and others of its namespace. Intake derives them when it accepts an
 * application that takes over objects. Keys are {@link ObjectIds}, values are names of applications.
 *
 * @param from the objects that this application lists, each with the application that had the object
 * @param to the objects that this application no longer has, each with the application that lists the object now
 */
public record ObjectTransfers(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> from,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> to) {

    public static final ObjectTransfers NONE = new ObjectTransfers(Map.of(), Map.of());

    public ObjectTransfers {
        from = from == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(from));
        to = to == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(to));
    }

    @JsonIgnore
    public boolean isEmpty() {
        return from.isEmpty() && to.isEmpty();
    }
}

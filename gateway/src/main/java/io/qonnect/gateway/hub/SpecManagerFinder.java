package io.qonnect.gateway.hub;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the field manager that has last written a resource's spec, from the resource's {@code metadata.managedFields}. */
final class SpecManagerFinder {
    private final JsonParser in;
    private String manager = "";

    /** The time of the entry in RFC 3339 and UTC, which sorts as text. */
    private String time = "";

    private boolean ownsSpec;

    private SpecManagerFinder(JsonParser in) {
        this.in = in;
    }

    /** Reads the list at the parser's position. Returns null if no manager owns a part of the spec, or two wrote within one second. */
    static @Nullable String find(JsonParser in) throws IOException {
        if (in.currentToken() != JsonToken.START_ARRAY) {
            return null;
        }
        TreeMap<String, Set<String>> byTime = new TreeMap<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            SpecManagerFinder entry = new SpecManagerFinder(in);
            ResourceParser.fields(in, entry::read);
            if (entry.ownsSpec && !entry.manager.isBlank()) {
                byTime.computeIfAbsent(entry.time, any -> new HashSet<>()).add(entry.manager);
            }
        }
        Set<String> last = byTime.isEmpty() ? Set.of() : byTime.lastEntry().getValue();
        return last.size() == 1 ? last.iterator().next() : null;
    }

    private void read(String field) throws IOException {
        switch (field) {
            case "manager" -> manager = in.getText();
            case "time" -> time = in.getText();
            case "fieldsV1" -> ResourceParser.fields(in, name -> ownsSpec |= name.equals("f:spec"));
            default -> {}
        }
    }
}

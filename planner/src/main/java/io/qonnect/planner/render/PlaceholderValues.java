package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ClusterPlaceholders;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Fills the placeholders of one copy into manifests. For a called component {@code db}, they are {@code ${db.host}}, {@code ${db.port}} and {@code ${db.address}}. A copy of a spread component also has {@link ClusterPlaceholders}. */
final class PlaceholderValues {
    private final Map<String, String> values = new TreeMap<>();

    private final Map<String, String> clusterValues;

    PlaceholderValues(Copy copy) {
        clusterValues = copy.clusterValues();
        clusterValues.forEach((name, value) -> values.put(ClusterPlaceholders.written(name), value));
        for (ProviderBinding binding : copy.bindings()) {
            values.put(binding.provider() + ".host", binding.host());
            values.put(binding.provider() + ".port", Integer.toString(binding.port()));
            values.put(binding.provider() + ".address", address(binding));
        }
    }

    /** Returns host and port, with an IPv6 address in brackets. */
    private static String address(ProviderBinding binding) {
        String host = binding.host();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + binding.port();
    }

    /**
     * Returns a copy of the JSON tree with the known placeholders replaced. Unknown placeholders are kept.
     *
     * @param read receives the names of the replaced placeholders, such as {@code db.host}
     */
    JsonNode fill(JsonNode tree, Set<String> read) {
        // addresses come first, so that a label cannot complete the placeholder of an address
        JsonNode addressed = fillAddresses(tree, read);
        if (clusterValues.isEmpty()) {
            return addressed;
        }
        Set<String> names = new TreeSet<>();
        JsonNode filled = ClusterPlaceholders.fillObject(addressed, clusterValues, names);
        names.forEach(name -> read.add(ClusterPlaceholders.written(name)));
        return filled;
    }

    private JsonNode fillAddresses(JsonNode tree, Set<String> read) {
        return EndpointPlaceholderResolver.fill(tree, placeholder -> {
            String name = placeholder.component() + "." + placeholder.attribute();
            Optional<String> value = Optional.ofNullable(values.get(name));
            value.ifPresent(v -> read.add(name));
            return value;
        });
    }

    /** Hashes the values of the given placeholders to 16 hex digits, for an annotation that rolls pods on a change. */
    String hash(Set<String> names) {
        StringBuilder text = new StringBuilder();
        for (String name : new TreeSet<>(names)) {
            text.append(name).append('=').append(values.get(name)).append('\n');
        }
        return Sha256.hex(text.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}

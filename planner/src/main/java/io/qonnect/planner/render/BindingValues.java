package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Values of a copy's placeholders: {@code ${target.host}}, {@code ${target.port}} and {@code ${target.address}}. */
final class BindingValues {
    private final Map<String, String> values = new TreeMap<>();

    BindingValues(List<ProviderBinding> bindings) {
        for (ProviderBinding binding : bindings) {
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
     * Returns a copy of the tree in which the placeholders of all bindings are replaced. Other placeholders are kept.
     * The names of the replaced placeholders are added to {@code read}.
     */
    JsonNode fill(JsonNode tree, Set<String> read) {
        return EndpointPlaceholderResolver.fill(tree, placeholder -> {
            String name = placeholder.component() + "." + placeholder.attribute();
            Optional<String> value = Optional.ofNullable(values.get(name));
            value.ifPresent(v -> read.add(name));
            return value;
        });
    }

    /** Returns a hash of the named values: 16 hex digits. */
    String hash(Set<String> names) {
        StringBuilder text = new StringBuilder();
        for (String name : new TreeSet<>(names)) {
            text.append(name).append('=').append(values.get(name)).append('\n');
        }
        return Sha256.hex(text.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}

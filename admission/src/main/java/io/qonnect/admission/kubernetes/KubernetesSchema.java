package io.qonnect.admission.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The field names and types of Kubernetes' built-in kinds, loaded from the resource {@code kubernetes/schema.txt}. */
final class KubernetesSchema {
    /** The type of an object for which only the metadata has a known schema. */
    static final ValueType OTHERS = ValueType.parse("Others");

    private static final Map<String, Map<String, ValueType>> TYPES = load();

    private static final Set<String> FIELDS =
            TYPES.values().stream().flatMap(fields -> fields.keySet().stream()).collect(Collectors.toUnmodifiableSet());

    private KubernetesSchema() {}

    /** Returns the type of the objects of a kind; empty if Kubernetes has no such built-in kind in that API version. */
    static Optional<ValueType> of(String apiVersion, String kind) {
        String version = apiVersion.substring(apiVersion.indexOf('/') + 1).toUpperCase(Locale.ROOT);
        boolean own = apiVersion.matches("(apps/|batch/|autoscaling/|policy/|[a-z.]+\\.k8s\\.io/)?v[0-9]+");
        ValueType type = new ValueType(ValueType.Form.OBJECT, null, version + kind, false);
        return own && TYPES.containsKey(type.object()) ? Optional.of(type) : Optional.empty();
    }

    /** Returns the fields of an object type by name; empty if the type allows any field. */
    static Map<String, ValueType> fields(ValueType type) {
        return TYPES.getOrDefault(type.object(), Map.of());
    }

    /** Whether any object type in the schema has a field with this name. */
    static boolean hasField(String name) {
        return FIELDS.contains(name);
    }

    private static Map<String, Map<String, ValueType>> load() {
        Map<String, Map<String, ValueType>> types = new HashMap<>();
        types.put(OTHERS.object(), Map.of("metadata", ValueType.parse("V1ObjectMeta")));
        try (InputStream in = KubernetesSchema.class.getResourceAsStream("/kubernetes/schema.txt")) {
            if (in == null) {
                throw new IllegalStateException("kubernetes/schema.txt is missing in this build");
            }
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> type(line, types));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return types;
    }

    private static void type(String line, Map<String, Map<String, ValueType>> types) {
        String[] words = line.split(" ", -1);
        Map<String, ValueType> fields = new LinkedHashMap<>();
        for (int i = 1; i < words.length; i++) {
            int colon = words[i].indexOf(':');
            fields.put(words[i].substring(0, colon), ValueType.parse(words[i].substring(colon + 1)));
        }
        types.put(words[0], fields);
    }
}

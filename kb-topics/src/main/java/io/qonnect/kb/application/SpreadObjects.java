package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.seal.SecretSealer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists and compares the objects that reach clusters in waves. */
public final class SpreadObjects {
    private SpreadObjects() {}

    /** Returns the objects that the spread components of an application list or share. */
    public static Stream<JsonNode> of(ApplicationSpec spec) {
        return of(spec, spec);
    }

    /** Returns the objects that an earlier version gives to the components that the newest one spreads. */
    public static Stream<JsonNode> of(ApplicationSpec earlier, ApplicationSpec newest) {
        return newest.components().stream()
                .filter(component -> component.spread() != null)
                .flatMap(component -> earlier.component(component.name()).stream())
                .flatMap(component ->
                        Stream.concat(component.manifests().stream(), earlier.sharedManifests(component).stream()));
    }

    /** Returns the objects of an earlier version that the newest one changes or removes. */
    public static Stream<JsonNode> replaced(ApplicationSpec earlier, ApplicationSpec newest) {
        Set<JsonNode> kept = of(newest).map(SpreadObjects::content).collect(Collectors.toSet());
        return of(earlier, newest).filter(object -> !kept.contains(content(object)));
    }

    /** Leaves out labels and annotations, which a chart changes with each of its versions. */
    private static JsonNode content(JsonNode object) {
        ObjectNode content = SecretSealer.withoutCiphertext(object).deepCopy();
        return content.put("metadata", ObjectIds.of(object));
    }

    public static List<String> secretNames(Stream<JsonNode> objects) {
        return objects.map(ObjectIds::of)
                .filter(id -> ObjectIds.kind(id).equals("Secret"))
                .map(ObjectIds::name)
                .distinct()
                .sorted()
                .toList();
    }
}

package io.qonnect.planner.copies.rules.hooks;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.seal.SecretSealer;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hashes the objects of a version and their patches. Splitting it, moving it, or giving it other goals or {@code data} keeps the hash, and so runs no hook. */
final class ReleaseHasher {
    private static final int LENGTH = 10;

    private ReleaseHasher() {}

    static String of(ApplicationSpec spec) {
        Set<String> stores = spec.components().stream()
                .flatMap(component -> Stream.ofNullable(component.data()))
                .map(data -> "Secret/" + data.store())
                .collect(Collectors.toSet());
        List<JsonNode> objects = spec.components().stream()
                .flatMap(component -> component.manifests().stream()
                        .map(object -> component.data() == null ? object : DataPermit.removeFrom(object))
                        .map(object -> ClusterOverrides.withPatches(ClusterOverrides.of(spec, component), object)))
                .filter(object -> !stores.contains(ObjectIds.of(object)))
                .sorted(Comparator.comparing(ObjectIds::of))
                .map(SecretSealer::withoutCiphertext)
                .toList();
        return JsonHash.of(Json.mapper().createArrayNode().addAll(objects)).substring(0, LENGTH);
    }
}

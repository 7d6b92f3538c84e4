package io.qonnect.testbed.simulation.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds what one {@link io.qonnect.testbed.simulation.Feature} needs to each version of one application. */
interface VersionEditor {

    /**
     * Returns the version to publish.
     *
     * @param previous the version that was published before; null = the application is new, or was deleted
     */
    ApplicationSpec edit(ApplicationSpec spec, @Nullable ApplicationSpec previous, long generation);

    /** Returns the specification with other manifests for one component. An absent component stays absent. */
    static ApplicationSpec editManifests(ApplicationSpec spec, String component, Consumer<List<JsonNode>> change) {
        return spec.withComponents(spec.components().stream()
                .map(one -> {
                    if (!one.name().equals(component)) {
                        return one;
                    }
                    List<JsonNode> manifests = new ArrayList<>();
                    one.manifests().forEach(manifest -> manifests.add(manifest.deepCopy()));
                    change.accept(manifests);
                    return one.withManifests(manifests);
                })
                .toList());
    }

    /** Returns the Deployment among the manifests of a Bookinfo component. */
    static ObjectNode deployment(List<JsonNode> manifests) {
        return (ObjectNode) manifests.stream()
                .filter(manifest -> manifest.path("kind").asText().equals("Deployment"))
                .findFirst()
                .orElseThrow();
    }
}

package io.qonnect.testbed.command.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.Application;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Maps the components of an application to their Deployments. */
final class ComponentDeployments {
    private final Map<String, String> deployments = new LinkedHashMap<>();
    private final Set<String> all = new HashSet<>();

    ComponentDeployments(Application application) {
        application.spec().components().forEach(component -> {
            for (JsonNode manifest : component.manifests()) {
                if (manifest.path("kind").asText().equals("Deployment")) {
                    String name = manifest.at("/metadata/name").asText();
                    deployments.put(component.name(), application.key().namespace() + "/" + name);
                    all.add(application.key().namespace() + "/" + name);
                }
            }
        });
    }

    /** Returns {@code namespace/name} of each component's last Deployment, by component. */
    Map<String, String> deployments() {
        return deployments;
    }

    boolean contains(String deployment) {
        return all.contains(deployment);
    }
}

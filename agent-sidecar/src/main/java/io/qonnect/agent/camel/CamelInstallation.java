package io.qonnect.agent.camel;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.cluster.ServedApi;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Camel K installation of a cluster.
 *
 * @param operators the Deployments of its operators; empty if the operators run outside the cluster
 * @param platforms the IntegrationPlatforms that are Ready
 */
public record CamelInstallation(List<JsonNode> operators, List<JsonNode> platforms) {
    private static final String PLATFORM = "IntegrationPlatform";

    public static boolean isDefinedIn(ServedApi served) {
        return served.serves(CamelKindHandler.API, "Integration");
    }

    public static CamelInstallation read(MemberClusterApi api) throws ApiFailure {
        List<JsonNode> platforms = api.serves(CamelKindHandler.API, PLATFORM)
                ? api.list(CamelKindHandler.API, PLATFORM, "", "")
                : List.of();
        return new CamelInstallation(
                api.list("apps/v1", "Deployment", "", CamelKindHandler.GROUP + "/component=operator"),
                platforms.stream()
                        .filter(platform ->
                                platform.at("/status/phase").asText().equals("Ready"))
                        .toList());
    }

    /**
     * Returns whether a Camel K operator is running. An IntegrationPlatform stays Ready after its operator has stopped,
     * so platforms are considered only if no operator Deployment is found.
     */
    public boolean hasRunningOperator() {
        return operators.isEmpty() ? !platforms.isEmpty() : operators.stream().anyMatch(KubeObjects::hasReadyPod);
    }

    /** Returns whether an image is in the registry and organization to which this cluster pushes its builds. */
    boolean pushesTo(String image) {
        return platforms.stream()
                .map(platform -> platform.at("/status/build/registry"))
                .anyMatch(registry -> registry.has("address")
                        && image.startsWith(registry.path("address").asText() + "/"
                                + (registry.has("organization")
                                        ? registry.path("organization").asText() + "/"
                                        : "")));
    }

    /**
     * Returns the cluster's Kamelets in the format of {@link ServedApi#kamelets()}. A Kamelet in an operator's
     * namespace is available in all namespaces. Returns null if an IntegrationPlatform names a Kamelet repository,
     * because only the operator knows the Kamelets in that repository.
     */
    public @Nullable List<String> kamelets(MemberClusterApi api) throws ApiFailure {
        boolean remote = platforms.stream()
                .flatMap(platform -> platform.at("/status/kamelet/repositories").findValuesAsText("uri").stream())
                .anyMatch(uri -> !uri.equals("none"));
        if (remote || !api.serves(CamelKindHandler.API, "Kamelet")) {
            return null;
        }
        Set<String> shared = Stream.concat(operators.stream(), platforms.stream())
                .map(object -> object.at("/metadata/namespace").asText())
                .collect(Collectors.toSet());
        Set<String> names = new TreeSet<>();
        api.forEach(CamelKindHandler.API, "Kamelet", "", "", kamelet -> {
            String namespace = kamelet.at("/metadata/namespace").asText();
            names.add((shared.contains(namespace) ? "" : namespace + "/")
                    + kamelet.at("/metadata/name").asText());
        });
        return List.copyOf(names);
    }
}

package io.qonnect.kb.link;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * Where the calls to a spread Service go while one of its planned clusters does not answer. The caller's agent switches
 * by itself, so it needs neither the lead nor Kafka.
 *
 * @param service name of the Service
 * @param insteadOf the planned cluster; if it is the caller's own, the runner-up is used while no pod is ready there
 * @param probeSeconds the interval at which the caller's agent probes a cluster that answers
 * @param routes all routes of the Service after the switch
 * @param replaces the planned objects that hold the Service's endpoints, such as {@code EndpointSlice/web-qonnect-ipv4-0}
 * @param objects the objects to apply in their place
 */
public record RunnerUp(
        String service,
        String insteadOf,
        int probeSeconds,
        List<ServiceRoute> routes,
        List<String> replaces,
        List<JsonNode> objects) {
    public RunnerUp {
        routes = routes == null ? List.of() : List.copyOf(routes);
        replaces = replaces == null ? List.of() : List.copyOf(replaces);
        objects = objects == null ? List.of() : List.copyOf(objects);
    }

    /** Returns the name by which {@code replaces} refers to an object. */
    public static String idOf(JsonNode object) {
        return object.path("kind").asText() + "/" + object.at("/metadata/name").asText();
    }

    /** Returns the clusters that get the calls of the planned cluster. */
    public List<String> clusters() {
        return routes.stream()
                .filter(route -> route.insteadOf() != null)
                .map(ServiceRoute::cluster)
                .distinct()
                .toList();
    }
}

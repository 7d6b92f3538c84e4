package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the addresses of a cluster's Services that have a ready endpoint. */
final class ReadyServiceFinder {
    private ReadyServiceFinder() {}

    /**
     * Returns the addresses by name, such as {@code web.shop}.
     *
     * @param services all Services of the cluster
     * @param slices all EndpointSlices of the cluster
     */
    static SortedMap<String, SortedSet<String>> of(Collection<JsonNode> services, Collection<JsonNode> slices) {
        SortedMap<String, SortedSet<String>> pods = new TreeMap<>();
        for (JsonNode slice : slices) {
            String service = slice.at("/metadata/labels")
                    .path("kubernetes.io/service-name")
                    .asText();
            for (JsonNode endpoint : slice.path("endpoints")) {
                if (endpoint.at("/conditions/ready").asBoolean()) {
                    SortedSet<String> ready = pods.computeIfAbsent(name(service, slice), none -> new TreeSet<>());
                    endpoint.path("addresses").forEach(address -> ready.add(address.asText()));
                }
            }
        }
        SortedMap<String, SortedSet<String>> names = new TreeMap<>();
        for (JsonNode service : services) {
            String name = name(service.at("/metadata/name").asText(), service);
            SortedSet<String> ready = pods.get(name);
            if (ready != null && !name.equals("kubernetes.default")) {
                String address = service.at("/spec/clusterIP").asText();
                names.put(name, address.equals("None") ? ready : new TreeSet<>(Set.of(address)));
            }
        }
        return names;
    }

    private static String name(String service, JsonNode object) {
        return service + "." + object.at("/metadata/namespace").asText();
    }
}

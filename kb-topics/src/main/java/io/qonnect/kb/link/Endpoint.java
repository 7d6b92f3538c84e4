package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An address at which a Service answers.
 *
 * @param address an IP address
 * @param ports the port at this address for each port of the Service, by name; the name of a single port may be empty
 * @param hostname the pod's name in the DNS of a headless Service; null = none
 * @param identity service account of a pod that has Istio's proxy; null = the pod has no proxy, or identities were not
 *     requested
 * @param portsByNumber the ports at this address keyed by {@link ExportedPort#number}, a key that stays valid when a
 *     port is renamed; empty = unknown
 * @param labels the pod's labels, by which Istio forms subsets; empty = labels were not requested
 */
public record Endpoint(
        String address,
        Map<String, Integer> ports,
        @Nullable String hostname,
        @Nullable String identity,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> portsByNumber,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> labels) {
    public Endpoint {
        ports = sorted(ports);
        portsByNumber = sorted(portsByNumber);
        labels = sorted(labels);
    }

    public static Endpoint of(String address, Map<String, Integer> ports) {
        return new Endpoint(address, ports, null, null, Map.of(), Map.of());
    }

    private static <T> Map<String, T> sorted(@Nullable Map<String, T> map) {
        return map == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(map));
    }

    /** Returns {@code IPv4} or {@code IPv6}, as Kubernetes names the family of an address. */
    public static String family(String address) {
        return address.contains(":") ? "IPv6" : "IPv4";
    }

    /**
     * Returns the port to connect to at this address in order to reach a Service port; null = there is none. The lookup
     * tries the Service port's number before its name, so that it still works after a rename.
     */
    public @Nullable Integer portFor(ExportedPort port) {
        return portsByNumber.getOrDefault(port.number(), ports.get(port.name()));
    }

    /** Returns an endpoint with the same ports at another address. */
    public Endpoint at(String other) {
        return new Endpoint(other, ports, hostname, identity, portsByNumber, labels);
    }
}

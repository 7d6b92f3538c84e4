package io.qonnect.agent.observe;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Reads the addresses that a cluster has given to a load balancer, an Ingress or a Gateway. */
public final class IngressAddressReader {
    private IngressAddressReader() {}

    /**
     * Returns the IP addresses and host names of an object; null = the object is not a load balancer, an Ingress or a
     * Gateway.
     *
     * @param kind kind of the object, since items of a list do not contain it
     */
    public static @Nullable List<String> of(JsonNode object, String kind) {
        if (kind.equals("Ingress")
                || (kind.equals("Service") && object.at("/spec/type").asText().equals("LoadBalancer"))) {
            return addresses(object.at("/status/loadBalancer/ingress"));
        }
        // Istio has a kind Gateway, too, which has no class and never gets an address
        return kind.equals("Gateway") && object.path("spec").has("gatewayClassName")
                ? addresses(object.at("/status/addresses"))
                : null;
    }

    private static List<String> addresses(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false)
                .map(one -> one.path("ip")
                        .asText(one.path("hostname").asText(one.path("value").asText())))
                .filter(address -> !address.isEmpty())
                .sorted()
                .toList();
    }

    /**
     * Returns whether an object needs an address and has none. An address that its manifest gives to external-dns
     * counts.
     */
    public static boolean awaitsAddress(JsonNode object, String kind) {
        List<String> addresses = of(object, kind);
        return addresses != null
                && addresses.isEmpty()
                && object.at("/spec/externalIPs").isEmpty()
                && object.at("/metadata/annotations")
                        .propertyStream()
                        .noneMatch(annotation -> annotation.getKey().startsWith("external-dns.")
                                && annotation.getKey().endsWith("/target")
                                && !annotation.getValue().asText().isBlank());
    }
}

package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.quantity.DurationParser;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes the annotations from which external-dns creates the DNS records of an Ingress, route or load
 * balancer.
 */
public final class ExternalDnsAnnotations {
    /**
     * The annotation prefixes of external-dns. It reads the first prefix up to version 0.21, and the second prefix
     * since 0.22.
     */
    private static final List<String> PREFIXES =
            List.of("external-dns.alpha.kubernetes.io/", "external-dns.kubernetes.io/");

    /** The time-to-live that most DNS providers give a record if the Kubernetes object specifies none. */
    private static final Duration DEFAULT_TTL = Duration.ofMinutes(5);

    /**
     * Two polling intervals of external-dns, which polls once a minute. Two are needed because one external-dns
     * instance may have to release a DNS name before another instance can take it.
     */
    private static final Duration TWO_INTERVALS = Duration.ofMinutes(2);

    private static final String OTHER_CONTROLLER = "qonnect";

    private ExternalDnsAnnotations() {}

    /** Makes external-dns ignore an entry object, by annotating the object with the name of a different controller. */
    public static void hide(ObjectNode object) {
        if (EntryObjectFinder.isEntryPoint(object)) {
            PREFIXES.forEach(
                    prefix -> object.withObject("/metadata/annotations").put(prefix + "controller", OTHER_CONTROLLER));
        }
    }

    /** Undoes {@link #hide}. */
    public static void unhide(ObjectNode object) {
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            PREFIXES.stream()
                    .map(prefix -> prefix + "controller")
                    .filter(name -> annotations.path(name).asText().equals(OTHER_CONTROLLER))
                    .forEach(annotations::remove);
        }
    }

    /**
     * Makes external-dns publish other addresses than those of the object itself, unless its manifest names a target.
     *
     * @param targets addresses separated by commas, by object such as {@code Ingress/web}
     */
    public static void setTarget(ObjectNode object, Map<String, String> targets) {
        String target = targets.get(
                object.path("kind").asText() + "/" + object.at("/metadata/name").asText());
        if (target != null && annotations(object, "target").allMatch(String::isEmpty)) {
            PREFIXES.forEach(
                    prefix -> object.withObject("/metadata/annotations").put(prefix + "target", target));
        }
    }

    /** Returns how long DNS may still point to the Ingresses, routes and load balancers among the manifests after
     * {@link #hide}: their longest TTL, plus the time that external-dns needs to notice the change.
     */
    public static Duration propagationTime(List<JsonNode> manifests) {
        return manifests.stream()
                .filter(EntryObjectFinder::isEntryPoint)
                .flatMap(object -> timeToLive(object).stream())
                .max(Comparator.naturalOrder())
                .orElse(DEFAULT_TTL)
                .plus(TWO_INTERVALS);
    }

    /** Returns the TTL of an object's DNS records; empty if it specifies none and cannot have a DNS name. */
    private static Optional<Duration> timeToLive(JsonNode object) {
        return annotations(object, "ttl")
                .map(ttl -> ttl.replaceFirst("^[0-9]+$", "$0s"))
                .flatMap(ttl -> DurationParser.parse(ttl).value().stream())
                .filter(ttl -> !ttl.isZero())
                .max(Comparator.naturalOrder())
                .or(() -> canHaveDnsName(object) ? Optional.of(DEFAULT_TTL) : Optional.empty());
    }

    /** A Service gets its DNS name from an annotation. In the Gateway API, the names belong to the routes. */
    private static boolean canHaveDnsName(JsonNode object) {
        return switch (object.path("kind").asText()) {
            case "Service" ->
                Stream.concat(annotations(object, "hostname"), annotations(object, "internal-hostname"))
                        .anyMatch(name -> !name.isEmpty());
            case "Gateway" -> !object.path("apiVersion").asText().startsWith("gateway.networking.k8s.io/");
            default -> true;
        };
    }

    /** Returns the value of an annotation under each prefix; an absent one is the empty text. */
    private static Stream<String> annotations(JsonNode object, String name) {
        JsonNode all = object.at("/metadata/annotations");
        return PREFIXES.stream().map(prefix -> all.path(prefix + name).asText());
    }
}

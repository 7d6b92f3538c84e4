package io.qonnect.kb.cluster.reading;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.Driver;
import io.qonnect.kb.link.Exposure;
import io.qonnect.kb.quantity.MetricValue;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reader.Checks;
import io.qonnect.kb.reader.DidYouMean;
import io.qonnect.kb.reader.LocatedValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the field {@code connectivity} of a registration. Fields of a newer version are ignored. */
final class ClusterConnectivityReader {
    private static final List<String> FIELDS = List.of("driver", "network", "expose", "distances");

    private final Checks checks;

    ClusterConnectivityReader(Checks checks) {
        this.checks = checks;
    }

    Optional<Connectivity> read(LocatedValue at) {
        if (!checks.isObject(at)) {
            return Optional.empty();
        }
        at.fields().stream().filter(field -> !FIELDS.contains(field.key())).forEach(this::checkSpelling);
        return Optional.of(new Connectivity(
                at.field("driver")
                        .flatMap(driver -> checks.oneOf(driver, Driver.byId()))
                        .orElse(null),
                at.field("network").flatMap(checks::dnsLabel).orElse(null),
                at.field("expose")
                        .flatMap(expose -> checks.oneOf(expose, Exposure.byId()))
                        .orElse(null),
                at.field("distances").map(this::distances).orElse(Map.of())));
    }

    private void checkSpelling(LocatedValue field) {
        String guess = DidYouMean.hint(field.key(), FIELDS);
        if (!guess.isEmpty()) {
            checks.add(field.problem(
                    Checks.UNKNOWN_FIELD, "is not known", "fields here are " + String.join(", ", FIELDS), guess));
        }
    }

    private Map<String, String> distances(LocatedValue at) {
        Map<String, String> distances = new TreeMap<>();
        for (LocatedValue field : checks.isObject(at) ? at.fields() : List.<LocatedValue>of()) {
            String text = field.value().isContainerNode() ? "" : field.value().asText();
            ParsedQuantity<Double> parsed = MetricValue.parse(Metric.LATENCY, text);
            if (!parsed.isOk()) {
                checks.add(field.problem(
                        ClusterReader.UNIT, parsed.found(), parsed.allowed(), "Write the value with its unit"));
            }
            distances.put(field.key(), text);
        }
        return distances;
    }
}

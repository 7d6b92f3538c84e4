package io.qonnect.cli.publish;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.Driver;
import io.qonnect.kb.link.Exposure;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.quantity.MetricValue;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reader.DidYouMean;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies changes of the form {@code field=value} to the connectivity of a cluster. An empty value removes a field. */
final class ConnectivityChange {
    private static final String DISTANCE = "distance.";

    private final List<String> problems;
    private final Map<String, String> distances;
    private @Nullable Driver driver;
    private @Nullable String network;
    private @Nullable Exposure expose;

    /** @param problems receives a sentence for each wrong value */
    ConnectivityChange(Connectivity old, List<String> problems) {
        this.problems = problems;
        distances = new TreeMap<>(old.distances());
        driver = old.driver();
        network = old.network();
        expose = old.expose();
    }

    /** Applies a change. Returns false if the field is not one of connectivity. */
    boolean take(String field, String value) {
        if (field.equals("connectivity")) {
            driver = oneOf(field, value, Driver.byId());
        } else if (field.equals("expose")) {
            expose = oneOf(field, value, Exposure.byId());
        } else if (field.equals("network")) {
            network = value.isBlank() ? null : label(field, value);
        } else if (field.startsWith(DISTANCE)) {
            distance(label("The cluster of " + field, field.substring(DISTANCE.length())), value);
        } else {
            return false;
        }
        return true;
    }

    Connectivity result() {
        return new Connectivity(driver, network, expose, distances);
    }

    private void distance(String cluster, String value) {
        ParsedQuantity<Double> parsed = MetricValue.parse(Metric.LATENCY, value);
        if (value.isBlank()) {
            distances.remove(cluster);
        } else if (parsed.isOk()) {
            distances.put(cluster, value);
        } else {
            problems.add(DISTANCE + cluster + " " + parsed.problem() + ".");
        }
    }

    private String label(String what, String value) {
        if (!DnsLabel.is(value)) {
            problems.add(what + " is \"" + value + "\"; it must be a name of a-z, 0-9 and '-'.");
        }
        return value;
    }

    private <T> @Nullable T oneOf(String field, String value, Map<String, T> choices) {
        if (!value.isBlank() && !choices.containsKey(value)) {
            problems.add(field + " is \"" + value + "\"; it must be " + DidYouMean.either(List.copyOf(choices.keySet()))
                    + ".");
        }
        return choices.get(value);
    }
}

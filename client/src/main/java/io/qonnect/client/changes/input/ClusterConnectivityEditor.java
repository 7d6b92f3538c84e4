package io.qonnect.client.changes.input;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.quantity.BuiltInMetricParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies changes of the form {@code field=value} to the connectivity of a cluster. An empty value removes a field. */
public final class ClusterConnectivityEditor {
    public static final String BALANCER_CLASS = "load-balancer.class";
    public static final String SOURCE_RANGES = "load-balancer.source-ranges";

    /** Prefix of the fields that set a load balancer annotation. The annotation's key follows the prefix. */
    public static final String ANNOTATION = "load-balancer.annotation.";

    private static final String DISTANCE = "distance.";

    private final List<String> problems;
    private final Map<String, String> distances;
    private @Nullable ConnectivityDriverType driver;
    private @Nullable String network;
    private @Nullable ServiceExposureMode expose;
    private final Map<String, String> annotations;
    private @Nullable String balancerClass;
    private List<String> sourceRanges;

    /**
     * Starts a change of the given connectivity.
     *
     * @param problems receives a sentence for each wrong value
     */
    ClusterConnectivityEditor(Connectivity old, List<String> problems) {
        this.problems = problems;
        distances = new TreeMap<>(old.distances());
        driver = old.driver();
        network = old.network();
        expose = old.expose();
        annotations = new TreeMap<>(old.loadBalancerOrNone().annotations());
        balancerClass = old.loadBalancerOrNone().className();
        sourceRanges = old.loadBalancerOrNone().sourceRanges();
    }

    /** Applies a change. Returns false if the field is not a connectivity field. */
    boolean setField(String field, String value) {
        if (field.equals("connectivity")) {
            driver = oneOf(field, value, ConnectivityDriverType.byId());
        } else if (field.equals("expose")) {
            expose = oneOf(field, value, ServiceExposureMode.byId());
        } else if (field.equals("network")) {
            network = value.isBlank() ? null : label(field, value);
        } else if (field.startsWith(DISTANCE)) {
            distance(label("The cluster of " + field, field.substring(DISTANCE.length())), value);
        } else if (field.equals(BALANCER_CLASS)) {
            balancerClass = value.isBlank() ? null : name(field, value);
        } else if (field.equals(SOURCE_RANGES)) {
            sourceRanges = value.isBlank() ? List.of() : ranges(value);
        } else if (field.startsWith(ANNOTATION)) {
            annotations.compute(
                    name("The key of an annotation", field.substring(ANNOTATION.length())),
                    (key, old) -> value.isBlank() ? null : value);
        } else {
            return false;
        }
        return true;
    }

    Connectivity result() {
        return new Connectivity(
                driver, network, expose, distances, new LoadBalancerSettings(annotations, balancerClass, sourceRanges));
    }

    private List<String> ranges(String value) {
        List<String> ranges = Arrays.stream(value.split(",", -1))
                .map(String::strip)
                .distinct()
                .toList();
        ranges.stream()
                .filter(range -> AddressRange.parse(range).isEmpty())
                .forEach(range -> problems.add(
                        SOURCE_RANGES + " has \"" + range + "\"; " + LoadBalancerSettings.RANGE_RULE + "."));
        return ranges;
    }

    private String name(String what, String value) {
        if (!LoadBalancerSettings.isName(value)) {
            problems.add(what + " is \"" + value + "\"; " + LoadBalancerSettings.NAME_RULE + ".");
        }
        return value;
    }

    private void distance(String cluster, String value) {
        ParsedQuantity<Double> parsed = BuiltInMetricParser.parse(Metric.LATENCY, value);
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
            problems.add(field + " is \"" + value + "\"; it must be "
                    + DidYouMean.joinWithOr(List.copyOf(choices.keySet())) + ".");
        }
        return choices.get(value);
    }
}

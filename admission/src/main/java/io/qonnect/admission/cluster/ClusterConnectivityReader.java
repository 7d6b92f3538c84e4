package io.qonnect.admission.cluster;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.BuiltInMetricParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads the field {@code connectivity} of a cluster registration, which says how other clusters reach its pods. Unknown
 * fields are ignored, because a newer release may have written them, unless they look like misspellings.
 */
final class ClusterConnectivityReader {
    private static final List<String> FIELDS = List.of("driver", "network", "expose", "distances", "loadBalancer");
    private static final List<String> BALANCER_FIELDS = List.of("annotations", "class", "sourceRanges");

    private final ValueChecks checks;

    ClusterConnectivityReader(ValueChecks checks) {
        this.checks = checks;
    }

    Optional<Connectivity> read(LocatedValue at) {
        if (!checks.isObject(at)) {
            return Optional.empty();
        }
        checkSpelling(at, FIELDS);
        return Optional.of(new Connectivity(
                at.field("driver")
                        .flatMap(driver -> checks.oneOf(driver, ConnectivityDriverType.byId()))
                        .orElse(null),
                at.field("network").flatMap(checks::dnsLabel).orElse(null),
                at.field("expose")
                        .flatMap(expose -> checks.oneOf(expose, ServiceExposureMode.byId()))
                        .orElse(null),
                at.field("distances").map(this::distances).orElse(Map.of()),
                at.field("loadBalancer")
                        .filter(checks::isObject)
                        .map(this::loadBalancer)
                        .orElse(null)));
    }

    private void checkSpelling(LocatedValue object, List<String> known) {
        for (LocatedValue field : object.fields()) {
            String guess = known.contains(field.key()) ? "" : DidYouMean.hint(field.key(), known);
            if (!guess.isEmpty()) {
                checks.add(field.problem(
                        ErrorCodes.UNKNOWN_FIELD,
                        "is not known",
                        "fields here are " + String.join(", ", known),
                        guess));
            }
        }
    }

    private LoadBalancerSettings loadBalancer(LocatedValue at) {
        checkSpelling(at, BALANCER_FIELDS);
        Map<String, String> annotations =
                at.field("annotations").map(checks::texts).orElse(Map.of());
        at.field("annotations").stream()
                .flatMap(all -> all.fields().stream())
                .filter(field -> !LoadBalancerSettings.isName(field.key()))
                .forEach(field -> checks.add(field.problem(
                        ErrorCodes.NAME,
                        "is no key of an annotation",
                        LoadBalancerSettings.NAME_RULE,
                        "Correct the key")));
        return new LoadBalancerSettings(
                annotations,
                at.field("class")
                        .flatMap(name -> text(name, LoadBalancerSettings::isName, LoadBalancerSettings.NAME_RULE))
                        .orElse(null),
                at.field("sourceRanges").map(checks::items).orElse(List.of()).stream()
                        .flatMap(range ->
                                text(range, one -> AddressRange.parse(one).isPresent(), LoadBalancerSettings.RANGE_RULE)
                                        .stream())
                        .toList());
    }

    private Optional<String> text(LocatedValue at, Predicate<String> valid, String rule) {
        Optional<String> text = checks.text(at);
        if (text.isPresent() && !valid.test(text.get())) {
            checks.add(at.wrong(ErrorCodes.VALUE, rule, "Correct the value"));
        }
        return text;
    }

    private Map<String, String> distances(LocatedValue at) {
        Map<String, String> distances = new TreeMap<>();
        for (LocatedValue field : checks.isObject(at) ? at.fields() : List.<LocatedValue>of()) {
            String text = field.value().isContainerNode() ? "" : field.value().asText();
            ParsedQuantity<Double> parsed = BuiltInMetricParser.parse(Metric.LATENCY, text);
            if (!parsed.isOk()) {
                checks.add(field.problem(
                        ErrorCodes.UNIT, parsed.found(), parsed.allowed(), "Write the value with its unit"));
            }
            distances.put(field.key(), text);
        }
        return distances;
    }
}

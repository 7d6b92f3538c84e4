package io.qonnect.admission.cluster;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePriceKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads prices by instance type, from a registration or from the file that {@code scan} writes. An entry without a value is no price. */
public final class NodePriceReader {
    private static final int MAX_PRICES = 200;
    private final ValueChecks checks;

    NodePriceReader(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the prices of a file by cluster. */
    public static ReadResult<Map<String, Map<String, String>>> readFile(byte[] bytes) {
        return StrictDocumentParser.read(bytes).then(file -> {
            ValueChecks checks = new ValueChecks(new ProblemCollector());
            Map<String, Map<String, String>> all = new TreeMap<>();
            if (checks.isObject(file)) {
                file.fields().forEach(cluster -> all.put(cluster.key(), new NodePriceReader(checks).read(cluster)));
            }
            return checks.problems().list().isEmpty()
                    ? ReadResult.ok(all)
                    : ReadResult.refused(checks.problems().list());
        });
    }

    Map<String, String> read(LocatedValue at) {
        Map<String, String> prices = new TreeMap<>();
        if (!at.value().isNull() && checks.isObject(at)) {
            at.fields().stream()
                    .filter(field -> !field.value().isNull())
                    .forEach(field -> price(field).ifPresent(price -> prices.put(field.key(), price)));
        }
        if (prices.size() > MAX_PRICES) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "has " + prices.size() + " prices",
                    "at most " + MAX_PRICES + " are allowed",
                    "List only the types that the cluster uses"));
        }
        return prices;
    }

    private Optional<String> price(LocatedValue at) {
        if (!NodePriceKey.isValid(at.key())) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "is no instance type",
                    "it must be TYPE, TYPE/spot or other",
                    "Copy the nodes' label " + NodeLabels.INSTANCE_TYPE));
        }
        ParsedQuantity<String> parsed = LenientMetricValueParser.toStoredForm(
                Metric.COST.id(), at.value().asText());
        if (!parsed.isOk()) {
            checks.add(at.problem(
                    ErrorCodes.UNIT,
                    parsed.found(),
                    parsed.allowed(),
                    "Write the price with its unit, such as 0.2 USD/h"));
        }
        return parsed.value();
    }
}

package io.qonnect.qos.explain;

import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.gain.RelativeGainCalculator;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats the values of two clusters for one objective, such as {@code 2.4 W against 2.57 W in fog-cost, 6.4 % less}.
 * Two values are shown only if a reader can tell them apart.
 */
final class ValueComparisonFormatter {
    /** Maximum number of inputs that are named for a composite value, those that differ most. */
    private static final int MAX_PARTS = 2;

    private final ScoreTerm own;
    private final ScoreTerm other;
    private final String otherCluster;

    private ValueComparisonFormatter(ScoreTerm own, ScoreTerm other, String otherCluster) {
        this.own = own;
        this.other = other;
        this.otherCluster = otherCluster;
    }

    static String text(ScoreTerm own, ScoreTerm other, String otherCluster) {
        return new ValueComparisonFormatter(own, other, otherCluster).text();
    }

    private String text() {
        Double value = own.raw();
        Double otherValue = other.raw();
        if (value == null || otherValue == null) {
            return alone(own) + " against " + alone(other) + " in " + otherCluster;
        }
        if (!own.unit().equals(other.unit())) {
            return alone(own) + ", while the value in " + otherCluster + " is in another unit";
        }
        String parts = parts();
        // the value of performance is only an index, so its inputs say more
        if (own.unit().isEmpty() && !own.objective().isMetric() && !parts.isEmpty()) {
            return parts + " in " + otherCluster + mark(other);
        }
        if (AmountFormatter.isNearlyEqual(value, otherValue)) {
            return nearlyEqual(value.doubleValue() == otherValue.doubleValue());
        }
        return AmountFormatter.briefBeside(value, own.unit(), otherValue) + mark(own) + " against "
                + AmountFormatter.briefBeside(otherValue, own.unit(), value) + mark(other) + " in " + otherCluster
                + difference(value, otherValue)
                + (parts.isEmpty() ? "" : " (" + parts + ")");
    }

    private String nearlyEqual(boolean equal) {
        String there = other.state() == FactState.Fresh ? "" : ", whose value is not current";
        return alone(own) + (equal ? ", the same as in " : ", nearly the same as in ") + otherCluster + there;
    }

    private static String alone(ScoreTerm term) {
        Double value = term.raw();
        return value == null ? "an unknown value" : AmountFormatter.brief(value, term.unit()) + mark(term);
    }

    private static String mark(ScoreTerm term) {
        return ValueOriginExplainer.mark(term).map(mark -> " (" + mark + ")").orElse("");
    }

    private String difference(double value, double otherValue) {
        if (own.unit().isEmpty() || otherValue <= 0 || value < 0 || other.state() != FactState.Fresh) {
            return "";
        }
        double percent = 100 * Math.abs(value - otherValue) / otherValue;
        return ", " + AmountFormatter.percent(percent) + (value < otherValue ? " less" : " more");
    }

    private String parts() {
        return own.parts().entrySet().stream()
                .flatMap(part -> Optional.ofNullable(other.parts().get(part.getKey()))
                        .map(otherValue -> new Part(part.getKey(), part.getValue(), otherValue))
                        .stream())
                .filter(part -> !AmountFormatter.isNearlyEqual(part.value(), part.otherValue()))
                .sorted(Comparator.comparingDouble(Part::size).reversed())
                .limit(MAX_PARTS)
                .map(this::text)
                .collect(Collectors.joining(", "));
    }

    private String text(Part part) {
        String unit = Metric.byId(part.metric())
                .map(metric -> metric.isMoney()
                        ? metric.unit().replace("EUR", PriceUnitParser.currency(own.unit()))
                        : metric.unit())
                .orElse("");
        return MetricNames.of(part.metric()) + " " + AmountFormatter.briefBeside(part.value(), unit, part.otherValue())
                + " against " + AmountFormatter.briefBeside(part.otherValue(), unit, part.value());
    }

    /** One input of a composite value, in both clusters. */
    private record Part(String metric, double value, double otherValue) {
        double size() {
            return Math.abs(RelativeGainCalculator.share(value, otherValue, 0));
        }
    }
}

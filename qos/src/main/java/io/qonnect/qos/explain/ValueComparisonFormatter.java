package io.qonnect.qos.explain;

import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.PriceUnitParser;
import io.qonnect.kb.score.ScoreTerm;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Formats the values of two clusters for one objective, such as {@code 2.40 W against 2.57 W of fog-cost, 6.4 % less}.
 */
final class ValueComparisonFormatter {
    private ValueComparisonFormatter() {}

    static String text(ScoreTerm ownTerm, ScoreTerm other, String alternative) {
        String text = value(ownTerm, other) + " against " + value(other, ownTerm) + " of " + alternative;
        return text
                + (ownTerm.unit().isEmpty() ? "" : difference(ownTerm, other))
                + (ownTerm.parts().isEmpty() ? "" : parts(ownTerm, other));
    }

    private static String value(ScoreTerm term, ScoreTerm otherTerm) {
        Double raw = term.raw();
        if (raw == null) {
            return "an unknown value";
        }
        Double other = otherTerm.raw();
        String text = AmountFormatter.textDistinctFrom(raw, term.unit(), other == null ? raw : other);
        return text
                + ValueOriginExplainer.mark(term).map(mark -> " (" + mark + ")").orElse("");
    }

    private static String difference(ScoreTerm ownTerm, ScoreTerm other) {
        Double a = ownTerm.raw();
        Double b = other.raw();
        if (a == null || b == null || b <= 0 || a < 0 || other.state() != FactState.Fresh) {
            return "";
        }
        double percent = 100 * Math.abs(a - b) / b;
        return ", " + AmountFormatter.percent(percent) + (a < b ? " less" : " more");
    }

    private static String parts(ScoreTerm ownTerm, ScoreTerm other) {
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, Double> part : ownTerm.parts().entrySet()) {
            String unit = Metric.byId(part.getKey())
                    .map(metric -> metric.isMoney()
                            ? metric.unit().replace("EUR", PriceUnitParser.currency(ownTerm.unit()))
                            : metric.unit())
                    .orElse("");
            Double otherValue = other.parts().get(part.getKey());
            double ownValue = part.getValue();
            parts.add(part.getKey().replace(".allocatable", "").replace("network.", "") + " "
                    + AmountFormatter.textDistinctFrom(ownValue, unit, otherValue == null ? ownValue : otherValue)
                    + " against "
                    + (otherValue == null ? "unknown" : AmountFormatter.textDistinctFrom(otherValue, unit, ownValue)));
        }
        return " (" + String.join(", ", parts) + ")";
    }
}

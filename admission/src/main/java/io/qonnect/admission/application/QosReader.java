package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;

/** Reads the requested quality of service: weights, algorithm, constraints and the treatment of missing values. */
final class QosReader {
    private static final double ROUNDING = 1e-9;

    /** The ranking criteria that normalised weights always contain, with weight 0 if the user's weights omit them. */
    private static final List<Objective> DEFAULT_OBJECTIVES =
            List.of(Objective.energy, Objective.cost, Objective.performance);

    /** Default when no quality of service is given: equal weights. */
    static final QosSpec DEFAULT = new QosSpec(
            normalised(Map.of(Objective.energy, 1.0, Objective.cost, 1.0, Objective.performance, 1.0)),
            RankingAlgorithm.Borda,
            List.of(),
            UnknownValuePolicy.Penalize,
            List.of());

    private static final Map<String, UnknownValuePolicy> WHEN_UNKNOWN = byName(UnknownValuePolicy.values(), "");
    private static final Map<String, Constraint.Op> OPS = byName(Constraint.Op.values(), "UNKNOWN");

    /** Alternative spellings of the comparison operators, used to suggest the correct spelling in error messages. */
    private static final Map<String, String> OTHER_OPS =
            Map.of("le", "lte", "ge", "gte", "<", "lt", "<=", "lte", "=<", "lte", ">", "gt", ">=", "gte", "=>", "gte");

    private static final Map<String, Metric> METRICS = metrics();
    private static final Map<String, Boolean> PREFERRED = new TreeMap<>(Map.of("Required", false, "Preferred", true));
    private static final List<String> PLANNED = List.of("Optimizer");

    private final ValueChecks checks;

    QosReader(ValueChecks checks) {
        this.checks = checks;
    }

    QosSpec read(LocatedValue at) {
        if (!checks.isObject(at)) {
            return DEFAULT;
        }
        checks.fields(
                at,
                List.of("weights", "algorithm", "constraints", "whenUnknown", "moreIsBetter"),
                UnimplementedFields.QOS);
        List<Constraint> constraints = new ArrayList<>();
        at.field("constraints")
                .map(checks::items)
                .orElse(List.of())
                .forEach(item -> constraint(item).ifPresent(constraints::add));
        return new QosSpec(
                at.field("weights").map(this::weights).orElse(DEFAULT.weights()),
                at.field("algorithm").flatMap(this::algorithm).orElse(RankingAlgorithm.Borda),
                constraints,
                at.field("whenUnknown")
                        .flatMap(w -> checks.oneOf(w, WHEN_UNKNOWN))
                        .orElse(UnknownValuePolicy.Penalize),
                at.field("moreIsBetter").map(checks::items).orElse(List.of()).stream()
                        .flatMap(item -> ownMetric(item).stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    private Optional<String> ownMetric(LocatedValue at) {
        Optional<String> id = metric(at);
        if (id.flatMap(Metric::byId).isPresent()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "it must be a metric of your own; a built-in one has its direction",
                    "Remove it"));
        }
        return id;
    }

    /** Reads the id of a built-in or custom metric. */
    private Optional<String> metric(LocatedValue at) {
        String id = at.value().asText();
        return Metric.isId(id) && Metric.hint(id).isEmpty()
                ? Optional.of(id)
                : checks.oneOf(at, METRICS).map(Metric::id);
    }

    private Map<Objective, Double> weights(LocatedValue at) {
        if (!checks.isObject(at)) {
            return DEFAULT.weights();
        }
        int before = checks.problems().size();
        Set<String> allowed = new LinkedHashSet<>(Objective.byName().keySet());
        at.fields().stream()
                .map(LocatedValue::key)
                .filter(Metric::isId)
                .forEach(id -> allowed.add(DidYouMean.nearest(id, METRICS.keySet())
                        .filter(near -> !METRICS.containsKey(id))
                        .orElse(id)));
        checks.fields(at, allowed, List.of());
        Map<Objective, Double> weights = new TreeMap<>();
        for (LocatedValue field : at.fields()) {
            Objective objective = Objective.named(field.key()).orElse(null);
            OptionalDouble weight = objective == null ? OptionalDouble.empty() : weight(field);
            if (objective != null && weight.isPresent() && weights.put(objective, weight.getAsDouble()) != null) {
                checks.add(at.problem(
                        ErrorCodes.WEIGHTS,
                        "has both cost and pricing",
                        "pricing is another name for cost",
                        "Remove pricing"));
            }
        }
        double sum = weights.values().stream().mapToDouble(Double::doubleValue).sum();
        if (checks.problems().size() == before && !(sum > 0 && Double.isFinite(sum))) {
            checks.add(at.problem(
                    ErrorCodes.WEIGHTS,
                    "has the sum " + Double.toString(sum).replace(".0", ""),
                    "at least one weight must be above 0, and their sum finite",
                    "Write energy: 1, or another objective"));
        }
        return sum > 0 ? normalised(weights) : DEFAULT.weights();
    }

    private OptionalDouble weight(LocatedValue at) {
        double value = at.value().doubleValue();
        if (at.value().isNumber() && value >= 0) {
            return OptionalDouble.of(value + 0.0);
        }
        checks.add(at.wrong(
                at.value().isNumber() ? ErrorCodes.WEIGHTS : ErrorCodes.TYPE,
                "weights must be finite numbers of at least 0",
                ValueChecks.suggestNumber(at, 0, Double.MAX_VALUE, false)));
        return OptionalDouble.empty();
    }

    private Optional<RankingAlgorithm> algorithm(LocatedValue at) {
        String text = at.value().asText();
        if (PLANNED.contains(text)) {
            checks.add(at.wrong(
                    ErrorCodes.ALGORITHM_NOT_BUILT,
                    "it must be Borda, WeightedSum, TOPSIS or Proportional; " + text + " is not built yet",
                    "Choose one of them"));
            return Optional.empty();
        }
        return checks.oneOf(at, byName(RankingAlgorithm.values(), "UNKNOWN"));
    }

    private Optional<Constraint> constraint(LocatedValue at) {
        if (!checks.isObject(at)) {
            return Optional.empty();
        }
        checks.fields(at, List.of("metric", "op", "value", "enforcement"), UnimplementedFields.CONSTRAINT);
        boolean preferred = isPreferred(at);
        Optional<String> metric = checks.required(at, "metric", "Write metric: power.node or another")
                .flatMap(this::metric);
        Optional<Constraint.Op> op =
                checks.required(at, "op", "Write op: lte or another").flatMap(o -> checks.oneOf(o, OPS, OTHER_OPS));
        Optional<LocatedValue> value = checks.required(at, "value", "Write the limit with its unit");
        if (metric.isEmpty() || value.isEmpty()) {
            return Optional.empty();
        }
        Optional<Amount> limit = amount(metric.get(), value.get());
        String usual = Metric.byId(metric.get()).map(Metric::unit).orElse(null);
        String text = value.get().value().asText();
        return op.flatMap(o -> limit.map(l -> new Constraint(
                metric.get(), o, l.value(), text, preferred, l.unit().equals(usual) ? null : l.unit())));
    }

    /**
     * Whether a limit has {@code enforcement: Preferred}, so that clusters that violate it remain eligible. The
     * default, {@code Required}, excludes such clusters.
     */
    boolean isPreferred(LocatedValue at) {
        return at.field("enforcement").flatMap(e -> checks.oneOf(e, PREFERRED)).orElse(false);
    }

    /** Reads the value of a limit in the unit of its metric. */
    Optional<Double> limit(Metric metric, LocatedValue value) {
        return amount(metric.id(), value).map(Amount::value);
    }

    private Optional<Amount> amount(String metric, LocatedValue value) {
        String text = value.value().isContainerNode() ? "" : value.value().asText();
        ParsedQuantity<Amount> parsed = LenientMetricValueParser.parse(metric, text);
        if (!parsed.isOk()) {
            checks.add(value.problem(ErrorCodes.UNIT, parsed.found(), parsed.allowed(), remedy(text)));
        }
        return parsed.value();
    }

    /**
     * Suggests a correction for an invalid limit. A comma before three digits may be a decimal comma or a thousands
     * separator, so both corrections are suggested.
     */
    private static String remedy(String limit) {
        return limit.matches("[1-9][0-9]{0,2},[0-9]{3}[^,.0-9]{0,20}")
                ? "Write " + SafeText.quoted(limit.replace(',', '.')) + ", with a point for the comma, or "
                        + SafeText.quoted(limit.replace(",", "")) + " if it separates thousands"
                : "Write the value with its unit";
    }

    /**
     * Scales the weights so that they sum to 1. Weights that already sum to 1 stay unchanged, because dividing them
     * could change their last digit, and therefore the hash of the specification.
     */
    private static Map<Objective, Double> normalised(Map<Objective, Double> weights) {
        double written =
                weights.values().stream().mapToDouble(Double::doubleValue).sum();
        double sum = Math.abs(written - 1) < ROUNDING ? 1 : written;
        Map<Objective, Double> all = new TreeMap<>();
        DEFAULT_OBJECTIVES.forEach(objective -> all.put(objective, 0.0));
        weights.forEach((objective, weight) -> {
            if (weight > 0) {
                all.put(objective, weight / sum);
            }
        });
        return all;
    }

    private static Map<String, Metric> metrics() {
        Map<String, Metric> all = new LinkedHashMap<>();
        for (Metric metric : Metric.values()) {
            all.put(metric.id(), metric);
        }
        return all;
    }

    private static <E extends Enum<E>> Map<String, E> byName(E[] values, String except) {
        Map<String, E> all = new LinkedHashMap<>();
        for (E value : values) {
            if (!value.name().equals(except)) {
                all.put(value.name(), value);
            }
        }
        return all;
    }
}

package io.qonnect.cli.page;

import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.ServiceLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes an application's spec in sentences. */
final class ApplicationSpecFormatter {
    private ApplicationSpecFormatter() {}

    static List<String> lines(ApplicationSpec spec) {
        List<String> lines = new ArrayList<>();
        lines.add(weights(spec.qos().weights()) + "; ranked by " + spec.qos().algorithm() + ".");
        limits(spec, false).ifPresent(limits -> lines.add("Only where " + limits + "."));
        limits(spec, true).ifPresent(limits -> lines.add("Rather where " + limits + "."));
        lines.add("Moves for a gain of at least " + number(spec.minImprovementPercent()) + " %"
                + (spec.cooldownSeconds() > 0
                        ? ", not within " + spec.cooldownSeconds() + " s of its last move."
                        : "."));
        lines.addAll(SpreadSectionFormatter.wish(spec));
        if (spec.isExclusive()) {
            lines.add("Never runs twice: a component starts elsewhere only when it has surely stopped where it was.");
        }
        if (spec.tolerationSeconds() > 0) {
            lines.add("A lost cluster is waited for " + spec.tolerationSeconds() + " s longer than usual.");
        }
        spec.components().stream()
                .filter(c -> c.startDeadlineSeconds() != null)
                .forEach(c ->
                        lines.add("Gives " + c.name() + " " + c.startDeadlineSeconds() + " s to start in a cluster."));
        spec.components().stream()
                .filter(ComponentSpec::adopt)
                .forEach(c -> lines.add("Takes over what runs already under the names of " + c.name() + "."));
        spec.components().forEach(c -> serviceLevel(c).ifPresent(lines::add));
        spec.components()
                .forEach(c -> Optional.ofNullable(c.run())
                        .ifPresent(run -> lines.add("Lets " + c.name() + " wait for its best "
                                + DisplayFormatter.span(run.takes())
                                + (run.withinSeconds() == null
                                        ? " before " + run.finishBy()
                                        : " within " + DisplayFormatter.span(Duration.ofSeconds(run.withinSeconds()))
                                                + " of publishing")
                                + ".")));
        if (!spec.labels().isEmpty()) {
            lines.add("Has the labels "
                    + spec.labels().entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")) + ".");
        }
        return lines;
    }

    private static Optional<String> serviceLevel(ComponentSpec component) {
        return Optional.ofNullable(component.serviceLevel())
                .map(level -> "Tries " + component.name() + " elsewhere when it exceeds "
                        + level.limits().entrySet().stream()
                                .map(limit -> ServiceLevel.formatWithName(limit.getKey(), limit.getValue()))
                                .collect(Collectors.joining(" or "))
                        + " for " + level.window() + ".");
    }

    private static String weights(Map<Objective, Double> weights) {
        double sum = weights.values().stream().mapToDouble(w -> w).sum();
        List<Map.Entry<Objective, Double>> weighed = weights.entrySet().stream()
                .filter(e -> e.getValue() > 0)
                .sorted(Map.Entry.<Objective, Double>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .toList();
        if (weighed.size() == 1) {
            return "Wants " + weighed.get(0).getKey().text() + ", whatever else it takes";
        }
        return "Wants "
                + weighed.stream()
                        .map(e -> e.getKey().text() + " (" + Math.round(100 * e.getValue() / sum) + " %)")
                        .collect(Collectors.joining(", then "));
    }

    private static Optional<String> limits(ApplicationSpec spec, boolean preferred) {
        return spec.qos().constraints().stream()
                .filter(constraint -> constraint.preferred() == preferred)
                .map(ApplicationSpecFormatter::limit)
                .reduce((all, next) -> all + " and " + next);
    }

    private static String limit(Constraint constraint) {
        String compared = switch (constraint.op()) {
            case lt -> "below ";
            case lte -> "at most ";
            case gt -> "above ";
            case gte -> "at least ";
            case UNKNOWN -> "compared in an unknown way with ";
        };
        return constraint.metric() + " is " + compared + constraint.text();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.1f", value).replaceFirst("\\.0$", "");
    }
}

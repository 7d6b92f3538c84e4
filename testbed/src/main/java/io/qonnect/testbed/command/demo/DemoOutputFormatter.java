package io.qonnect.testbed.command.demo;

import io.qonnect.cli.render.LineWrapper;
import io.qonnect.cli.render.Table;
import io.qonnect.client.text.DisplayFormatter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the output of the demonstration. */
final class DemoOutputFormatter {
    /** Maximum line width of the demonstration's output. */
    static final int WIDTH = 100;

    private static final String INDENT = "   ";

    private DemoOutputFormatter() {}

    /**
     * Formats one step: what happened, which components moved and why, and what users noticed.
     *
     * @param number the number of the step, from 1
     * @param allReasons whether to give the reason of every component that moved, and not only that of the first
     */
    static String step(int number, StepResult result, boolean allReasons) {
        List<String> moved = result.placements().keySet().stream()
                .filter(component -> !Objects.equals(
                        result.placements().get(component), result.before().get(component)))
                .toList();
        List<String> lines = new ArrayList<>(moved.isEmpty() ? List.of("Nothing moves.") : moves(result, moved));
        moved.stream()
                .flatMap(component ->
                        result.why().getOrDefault(component, List.of()).stream().limit(1))
                .limit(allReasons ? moved.size() : 1)
                .forEach(why -> lines.add("Why? " + DisplayFormatter.plain(why)));
        lines.add(outcome(result));
        result.problems().forEach(problem -> lines.add("wrong: " + problem));
        String title = number + ". " + Character.toUpperCase(result.name().charAt(0))
                + result.name().substring(1);
        return fit(lines.stream().collect(Collectors.joining("\n" + INDENT, title + "\n" + INDENT, "\n")));
    }

    /** Wraps a text to the width of the demonstration. */
    static String fit(String text) {
        return LineWrapper.wrap(text, WIDTH);
    }

    private static List<String> moves(StepResult result, List<String> moved) {
        Table table = new Table(List.of("", "", ""));
        moved.forEach(component -> table.row(List.of(
                component,
                result.before().getOrDefault(component, "(new)"),
                "-> " + result.placements().get(component))));
        return table.rowsOnly().lines().toList();
    }

    private static String outcome(StepResult result) {
        String time = (result.ok() ? "Done in " : "FAILED after ")
                + DisplayFormatter.span(Duration.ofMillis(result.millis()));
        Double gap = result.gapMillis();
        SimulatedUsers.Observations users = result.users();
        if (users != null) {
            return time + "; " + formatObservations(users) + ".";
        }
        if (gap == null) {
            return time + ".";
        }
        return time
                + (gap == 0
                        ? "; every component was available all the time."
                        : "; a component was not available for " + gap(gap) + ".");
    }

    private static String formatObservations(SimulatedUsers.Observations users) {
        return String.format(
                Locale.ROOT,
                "%d of %d requests failed, longest without an answer %s",
                users.failed(),
                users.requests(),
                DisplayFormatter.span(Duration.ofMillis(users.longestSilenceMillis())));
    }

    /** Formats the summary table that is printed after the last step. */
    static String table(List<StepResult> results) {
        boolean hasUsers = results.stream().anyMatch(result -> result.users() != null);
        Table table = new Table(
                hasUsers
                        ? List.of("STEP", "TOOK", "REQUESTS", "FAILED", "LONGEST SILENCE")
                        : List.of("STEP", "TOOK", "NOT AVAILABLE"));
        for (StepResult result : results) {
            List<String> row = new ArrayList<>(List.of(
                    (result.ok() ? "" : "FAIL ") + result.name(),
                    DisplayFormatter.span(Duration.ofMillis(result.millis()))));
            row.addAll(hasUsers ? service(result.users()) : List.of(gap(result.gapMillis())));
            table.row(row);
        }
        return table.text(WIDTH, 1);
    }

    private static String gap(@Nullable Double millis) {
        return millis == null ? "-" : String.format(Locale.ROOT, "%.0f ms", Math.ceil(millis));
    }

    private static List<String> service(SimulatedUsers.@Nullable Observations users) {
        return users == null
                ? List.of("-", "-", "-")
                : List.of(
                        Integer.toString(users.requests()),
                        Integer.toString(users.failed()),
                        DisplayFormatter.span(Duration.ofMillis(users.longestSilenceMillis())));
    }

    /** Returns the report for the JSON file. */
    static Map<String, Object> report(List<?> results, boolean ok, Map<String, Object> conditions) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("ok", ok);
        report.put("steps", results);
        report.put("conditions", conditions);
        return report;
    }

    /** Formats the carbon per hour before and after the last move. */
    static String carbon(CarbonRates rates) {
        double change = 100 * (rates.after() / rates.before() - 1);
        return fit(String.format(
                Locale.ROOT,
                "Estimated carbon of %s under the risen sun: %.3g g per hour before the move, and %.3g g per hour after it, %.0f %% %s.",
                String.join(", ", rates.components()),
                rates.before(),
                rates.after(),
                Math.abs(change),
                change > 0 ? "more" : "less"));
    }
}

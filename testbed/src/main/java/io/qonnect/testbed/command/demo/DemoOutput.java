package io.qonnect.testbed.command.demo;

import io.qonnect.cli.render.Table;
import io.qonnect.client.text.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the output of the demonstration. */
final class DemoOutput {
    private DemoOutput() {}

    /** Formats one step: its duration, name and placements, then the reasons and problems. */
    static String step(StepResult result) {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "[%6s] %s %s: %s",
                Texts.span(Duration.ofMillis(result.millis())),
                result.ok() ? "ok  " : "FAIL",
                result.name(),
                ExpectedPlacement.line(result.placements())));
        Double gap = result.gapMillis();
        Users.Observations users = result.users();
        if (users != null) {
            text.append(" (").append(saw(users)).append(")");
        } else if (gap != null) {
            text.append(String.format(Locale.ROOT, " (gap %.0f ms)", Math.ceil(gap)));
        }
        result.why().forEach((component, why) -> {
            if (!why.isEmpty() && !result.before().equals(result.placements())) {
                text.append("\n            ").append(Texts.plain(why.get(0)));
            }
        });
        result.problems().forEach(p -> text.append("\n            wrong: ").append(p));
        return text.toString();
    }

    private static String saw(Users.Observations users) {
        return String.format(
                Locale.ROOT,
                "%d of %d requests failed, longest without an answer %s",
                users.failed(),
                users.requests(),
                Texts.span(Duration.ofMillis(users.longestSilenceMillis())));
    }

    /** Formats the table at the end. */
    static String table(List<StepResult> results) {
        boolean asked = results.stream().anyMatch(result -> result.users() != null);
        Table table = new Table(
                asked
                        ? List.of("STEP", "TOOK", "REQUESTS", "FAILED", "LONGEST SILENCE", "BEFORE", "AFTER")
                        : List.of("STEP", "TOOK", "GAP", "BEFORE", "AFTER"));
        for (StepResult result : results) {
            List<String> row = new ArrayList<>(List.of(
                    (result.ok() ? "" : "FAIL ") + result.name(), Texts.span(Duration.ofMillis(result.millis()))));
            row.addAll(asked ? service(result.users()) : List.of(gap(result.gapMillis())));
            row.add(result.before().isEmpty() ? "-" : ExpectedPlacement.line(result.before()));
            row.add(ExpectedPlacement.line(result.placements()));
            table.row(row);
        }
        return table.text();
    }

    private static String gap(@Nullable Double millis) {
        return millis == null ? "-" : String.format(Locale.ROOT, "%.0f ms", Math.ceil(millis));
    }

    private static List<String> service(Users.@Nullable Observations users) {
        return users == null
                ? List.of("-", "-", "-")
                : List.of(
                        Integer.toString(users.requests()),
                        Integer.toString(users.failed()),
                        Texts.span(Duration.ofMillis(users.longestSilenceMillis())));
    }

    /** Returns the report for the JSON file. */
    static Map<String, Object> report(List<?> results, boolean ok, Map<String, Object> conditions) {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("ok", ok);
        report.put("steps", results);
        report.put("conditions", conditions);
        return report;
    }
}

package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.store.usage.MonthlyRate;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.SavingsMonth;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the tables of {@code qonnect report} that say what each team saved by chosen moves, with failovers apart. */
public final class SavingsTeamFormatter {
    private static final List<String> COLUMNS = List.of("MONEY", "ENERGY", "CARBON");
    private static final String ALL = "(all)";

    private SavingsTeamFormatter() {}

    /** Returns the rate per month of each namespace, after an empty line; nothing if there is no rate yet. */
    static String perMonth(Savings savings, int width) {
        if (savings.total().soundRate().isEmpty()) {
            return "";
        }
        Table table = new Table(header("CHOSEN MOVES, PER MONTH"));
        savings.namespaces().forEach(line -> rate(table, line.name(), line.perMonth()));
        if (savings.namespaces().size() > 1) {
            rate(table, ALL, savings.total().perMonth());
        }
        return "\n" + table.text(width, 1);
    }

    /** Returns a line each for the money, energy and carbon that were saved. */
    static String summary(EstimatedConsumption saved, EstimatedConsumption baseline) {
        return "  money   %s\n  energy  %s\n  carbon  %s"
                .formatted(row(List.of(), saved, baseline).toArray());
    }

    private static void rate(Table table, String name, @Nullable MonthlyRate rate) {
        if (rate != null && !rate.rough()) {
            table.row(row(List.of(name), rate.savedByChoice(), rate.baseline()));
        }
    }

    /** Returns the sums of each calendar month and namespace. */
    public static String byMonth(Savings savings, int width) {
        Table table = new Table(header("MONTH", "COUNTED", "NAMESPACE", "OUTAGES AVOIDED"));
        for (SavingsMonth month : savings.months()) {
            month.namespaces().forEach(sums -> table.row(row(month, sums.name(), sums)));
            if (month.namespaces().size() > 1) {
                table.row(row(month, ALL, month.total()));
            }
        }
        return "What chosen moves saved in each month (UTC), against the cluster where each component was first placed.\n"
                + "What failovers and other forced moves cost or saved is left out; -o json has it.\n\n"
                + table.text(width, 1);
    }

    private static List<String> header(String... first) {
        return Stream.concat(Stream.of(first), COLUMNS.stream()).toList();
    }

    private static List<String> row(SavingsMonth month, String name, SavingsMonth.Sums sums) {
        return row(
                List.of(
                        month.month(),
                        DisplayFormatter.span(Duration.ofSeconds(month.countedSeconds())),
                        name,
                        Integer.toString(sums.outagesAvoided())),
                sums.savedByChoice(),
                sums.baseline());
    }

    private static List<String> row(List<String> first, EstimatedConsumption saved, EstimatedConsumption baseline) {
        return Stream.concat(
                        first.stream(),
                        Stream.of(
                                cell(saved.money().keySet(), saved, baseline),
                                cell(Set.of(EstimatedConsumption.WATT_HOURS), saved, baseline),
                                cell(Set.of(EstimatedConsumption.GRAMS), saved, baseline)))
                .toList();
    }

    /** Returns words such as {@code 2 EUR saved (20.0 %)}, or {@code 2 EUR more (20.0 %)} for a loss. */
    private static String cell(Set<String> units, EstimatedConsumption saved, EstimatedConsumption baseline) {
        String text = saved.byUnit().entrySet().stream()
                .filter(amount -> units.contains(amount.getKey()))
                .map(amount -> {
                    double size = Math.abs(amount.getValue());
                    return size == 0
                            ? "no change"
                            : EstimateFormat.amount(size, amount.getKey())
                                    + (amount.getValue() < 0 ? " more" : " saved")
                                    + SavingsReportFormatter.share(
                                            size, baseline.byUnit().get(amount.getKey()));
                })
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? SavingsReportFormatter.UNKNOWN : text;
    }
}

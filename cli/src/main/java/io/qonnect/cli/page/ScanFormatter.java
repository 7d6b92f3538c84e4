package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.analysis.scan.ScanReport;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.text.Phrases;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a scan: the sums, and then a row for each release or namespace. */
public final class ScanFormatter {
    private static final int MAX_PINS = 2;
    private static final double GIBIBYTE = 1 << 30;

    private ScanFormatter() {}

    public static String text(ScanReport report) {
        List<ScanReport.Row> rows = report.rows();
        if (rows.isEmpty()) {
            return "No workloads were found.\n";
        }
        long moves = rows.stream().filter(ScanReport.Row::moves).count();
        Table table = new Table(List.of(
                "CLUSTER",
                "WORKLOAD",
                "CORES",
                "GIB",
                "COST",
                "CARBON",
                "BEST OTHER",
                "COST THERE",
                "CARBON THERE",
                "VERDICT"));
        rows.forEach(row -> table.row(Stream.of(
                        row.cluster(),
                        row.name(),
                        EstimateFormat.rounded(row.requests().cpuMillis() / 1000.0),
                        EstimateFormat.rounded(row.requests().memoryBytes() / GIBIBYTE),
                        cost(row.here()),
                        carbon(row.here()),
                        Objects.requireNonNullElse(row.other(), "-"),
                        cost(row.there()),
                        carbon(row.there()),
                        verdict(row))
                .map(DisplayFormatter::plain)
                .toList()));
        return "A month of " + DisplayFormatter.count(rows.size(), "workload") + ": " + both(report.total()) + ".\n"
                + (moves == 0
                        ? "No move is known to lower " + report.goal()
                        : "Moving " + moves + " for " + report.goal() + " would save: " + both(report.saved()))
                + ".\n"
                + gap(rows, "cost", row -> row.here().money().isEmpty())
                + gap(rows, "carbon", row -> row.here().grams() == null)
                + (report.total().money().size() > 1 ? "Prices in different currencies are not compared.\n" : "")
                + "\n" + table.text()
                + "\nThese are estimates from requests, without traffic, volumes and Jobs. A bill falls only when nodes are removed.\n";
    }

    private static String gap(List<ScanReport.Row> rows, String amount, Predicate<ScanReport.Row> isUnknown) {
        long count = rows.stream().filter(isUnknown).count();
        return count == 0 || count == rows.size()
                ? ""
                : "The sums leave out the " + amount + " of " + count + ", which is unknown.\n";
    }

    private static String verdict(ScanReport.Row row) {
        return row.pins().isEmpty()
                ? (row.moves() ? "move" : "stay")
                : "pinned: " + Phrases.firstOf(row.pins(), MAX_PINS);
    }

    private static String both(EstimatedConsumption amounts) {
        return "cost " + (amounts.money().isEmpty() ? "unknown" : cost(amounts)) + ", carbon "
                + (amounts.grams() == null ? "unknown" : carbon(amounts));
    }

    private static String cost(EstimatedConsumption amounts) {
        return amounts.money().isEmpty()
                ? "-"
                : amounts.money().entrySet().stream()
                        .map(money -> EstimateFormat.amount(money.getValue(), money.getKey()))
                        .collect(Collectors.joining(" + "));
    }

    private static String carbon(EstimatedConsumption amounts) {
        return amounts.grams() == null ? "-" : EstimateFormat.amount(amounts.grams(), EstimatedConsumption.GRAMS);
    }
}

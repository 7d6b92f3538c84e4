package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.store.usage.BestFixed;
import io.qonnect.client.store.usage.MonthlyRate;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.TrafficUse;
import io.qonnect.kb.history.UsageNotes;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats the second half of {@code qonnect report}: where a saving comes from, and how far it can be trusted. */
final class SavingsBreakdownFormatter {
    private static final List<String> QUANTITIES = List.of("money", "energy", "carbon");
    private static final int MAX_NAMES = 8;

    private SavingsBreakdownFormatter() {}

    /** Returns the table of the parts of a saving, and that of the rates per month if enough time is counted. */
    static String tables(Savings.Line total, int width) {
        Table parts = new Table(List.of("SAVED", "MONEY", "ENERGY", "CARBON"));
        parts.row(cells("against the first cluster", total.saved()));
        parts.row(cells("- by moves for gain", total.savedBy(SavingPart.gain)));
        if (total.savedBy(SavingPart.waiting).hasAmount()) {
            parts.row(cells("- by waiting", total.savedBy(SavingPart.waiting)));
        }
        parts.row(cells("- by forced moves", total.savedBy(SavingPart.forced)));
        if (total.savedBy(SavingPart.unclassified).hasAmount()) {
            parts.row(cells("- by moves of unknown cause", total.savedBy(SavingPart.unclassified)));
        }
        if (total.savedBy(SavingPart.attributed).hasAmount()) {
            parts.row(cells("of that, only attributed", total.savedBy(SavingPart.attributed)));
        }
        if (total.savedBy(SavingPart.ifNodesGo).hasAmount()) {
            parts.row(cells("of that, only if nodes go", total.savedBy(SavingPart.ifNodesGo)));
        }
        parts.row(bestFixed(total));
        MonthlyRate rate = total.soundRate().orElse(null);
        return parts.text(width, 1)
                + (rate == null ? "" : "\n" + perMonth(rate, total.bestFixed()).text(width, 1));
    }

    private static List<String> cells(String name, EstimatedConsumption amounts) {
        return List.of(
                name,
                SavingsReportFormatter.money(amounts),
                SavingsReportFormatter.amount(amounts.wattHours(), "Wh"),
                SavingsReportFormatter.amount(amounts.grams(), "g"));
    }

    private static List<String> bestFixed(Savings.Line total) {
        EstimatedConsumption saved = total.bestFixed().saved();
        EstimatedConsumption baseline = total.used().plus(saved);
        return withBounds(
                List.of(
                        "against the best fixed cluster",
                        SavingsReportFormatter.money(saved) + SavingsReportFormatter.moneyShare(saved, baseline),
                        SavingsReportFormatter.amount(saved.wattHours(), "Wh")
                                + SavingsReportFormatter.share(saved.wattHours(), baseline.wattHours()),
                        SavingsReportFormatter.amount(saved.grams(), "g")
                                + SavingsReportFormatter.share(saved.grams(), baseline.grams())),
                total.bestFixed());
    }

    /** Marks the amounts that are lower bounds, in a row that has a name and then the {@link #QUANTITIES}. */
    private static List<String> withBounds(List<String> row, BestFixed best) {
        return IntStream.range(0, row.size())
                .mapToObj(i ->
                        (i > 0 && best.atLeast().contains(QUANTITIES.get(i - 1)) ? "at least " : "") + row.get(i))
                .toList();
    }

    private static Table perMonth(MonthlyRate rate, BestFixed best) {
        Table table = new Table(List.of("PER MONTH", "MONEY", "ENERGY", "CARBON"))
                .row(cells("used", rate.used()))
                .row(cells("saved against the first cluster", rate.saved()))
                .row(cells("- by moves for gain", rate.savedByGain()));
        if (rate.savedByWaiting().hasAmount()) {
            table.row(cells("- by waiting", rate.savedByWaiting()));
        }
        return table.row(cells("- by forced moves", rate.savedByForcedMoves()))
                .row(withBounds(cells("saved against the best fixed cluster", rate.savedAgainstBestFixed()), best));
    }

    /** Returns the sentences that explain the tables, one on each line. */
    static String remarks(Savings savings) {
        Savings.Line total = savings.total();
        UsageNotes notes = savings.notes();
        List<String> lines = new ArrayList<>();
        if (total.moves() > 0) {
            lines.add("Moves in this time, by cause: "
                    + total.movesByCause().entrySet().stream()
                            .map(moved -> name(moved.getKey()) + " " + moved.getValue())
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        if (total.outagesAvoided() > 0) {
            lines.add("Outages avoided by failover: " + total.outagesAvoided()
                    + ". What failovers cost or saved is in the rows of forced moves.");
        }
        if (!notes.leftInelastic().isEmpty()
                && total.savedBy(SavingPart.attributed).hasAmount()) {
            lines.add("Only attributed: the price and idle power of nodes that stay. Left behind and not elastic: "
                    + names(notes.leftInelastic()) + ".");
        }
        if (!notes.leftElastic().isEmpty()
                && total.savedBy(SavingPart.ifNodesGo).hasAmount()) {
            lines.add(
                    "Only if nodes go: the price and idle power of nodes that an autoscaler may remove. Left behind and elastic: "
                            + names(notes.leftElastic()) + ".");
        }
        lines.addAll(bestFixedRemarks(total.bestFixed(), notes));
        if (total.traffic().gigabytes() > 0 || total.baselineTraffic().gigabytes() > 0) {
            lines.add("Traffic between clusters, included in the money: " + traffic(total.traffic())
                    + "; in the first clusters " + traffic(total.baselineTraffic()) + ".");
        }

        notes.estimated()
                .forEach((quantity, clusters) ->
                        lines.add("From estimated values: " + quantity + " in " + names(clusters) + "."));
        notes.stale()
                .forEach((quantity, clusters) ->
                        lines.add("Stale, at least for a time, and counted at the last known value: " + quantity
                                + " in " + names(clusters) + "."));
        return lines.stream().map(line -> DisplayFormatter.plain(line) + "\n").collect(Collectors.joining());
    }

    private static List<String> bestFixedRemarks(BestFixed best, UsageNotes notes) {
        List<String> lines = new ArrayList<>();
        if (!best.clusters().isEmpty()) {
            lines.add("Best fixed cluster in hindsight: "
                    + QUANTITIES.stream()
                            .filter(best.clusters()::containsKey)
                            .map(quantity ->
                                    names(best.clusters().getOrDefault(quantity, Set.of())) + " for " + quantity)
                            .collect(Collectors.joining("; "))
                    + ".");
        }
        if (!best.atLeast().isEmpty()) {
            lines.add(
                    "At least: with this many applications and clusters, the history lists only the best few clusters of each period.");
        }
        if (!notes.passedOver().isEmpty()) {
            lines.add("Passed over as the best fixed cluster, since closed or without a value for a time: "
                    + names(notes.passedOver()) + ".");
        }
        if (!notes.fixedIncomplete().isEmpty()) {
            lines.add("Not compared with a fixed cluster, at least in part: " + names(notes.fixedIncomplete())
                    + ". No cluster had a value all the time, or an earlier release wrote the totals.");
        }
        if (notes.spread()) {
            lines.add(
                    "Spread components are not compared with a fixed cluster, and count there as they ran. Sites never move, so they save nothing.");
        }
        if (!notes.fixedEstimated().isEmpty()) {
            lines.add("The best fixed cluster was chosen among estimated values of " + names(notes.fixedEstimated())
                    + ".");
        }
        return lines;
    }

    private static String traffic(TrafficUse traffic) {
        return EstimateFormat.rounded(traffic.gigabytes()) + " GB"
                + (traffic.money().isEmpty() ? "" : " for " + SavingsReportFormatter.money(traffic.price()));
    }

    private static String names(Set<String> names) {
        return Phrases.firstOf(names, MAX_NAMES);
    }

    static String name(MoveCause cause) {
        return switch (cause) {
            case Gain -> "gain";
            case Failover -> "failover";
            case Drain -> "drain";
            case ServiceLevel -> "service level";
            case Wish -> "new version";
            case Other -> "could not stay";
            case UNKNOWN -> SavingsReportFormatter.UNKNOWN;
        };
    }
}

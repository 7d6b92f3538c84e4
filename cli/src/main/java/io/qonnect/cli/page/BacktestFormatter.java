package io.qonnect.cli.page;

import io.qonnect.cli.render.Sparkline;
import io.qonnect.cli.render.Table;
import io.qonnect.client.analysis.backtest.Backtest;
import io.qonnect.client.analysis.backtest.YearlyResult;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Formats the output of {@code backtest}: QONNECT's placements compared with the best fixed zone and the optimum, and a
 * chart of where the component ran.
 */
public final class BacktestFormatter {
    private static final int CHART_WIDTH = 48;

    private BacktestFormatter() {}

    public static String text(Backtest backtest) {
        Backtest.Result result = backtest.result();
        return result.metric() + " in " + DisplayFormatter.plain(result.unit()) + ", "
                + DisplayFormatter.count(result.zones().size(), "zone") + ", "
                + result.from() + " to " + result.until() + "; a move takes "
                + DisplayFormatter.span(Duration.ofSeconds(result.moveSeconds())) + ".\n\n"
                + plans(result) + "\n" + verdict(result) + "\n\n"
                + (result.perYear() == null
                        ? ""
                        : year(result.perYear(), DisplayFormatter.plain(result.bestFixedZone())) + "\n")
                + chart(backtest);
    }

    private static String plans(Backtest.Result result) {
        return new Table(List.of("PLAN", "MEAN", "MOVES", "MEANING"))
                .row(List.of(
                        "mean",
                        EstimateFormat.rounded(result.mean()),
                        "" + result.moves(),
                        "the rules of QONNECT, with the cost of their moves"))
                .row(List.of(
                        "bestFixed",
                        EstimateFormat.rounded(result.bestFixed()),
                        "0",
                        "always in " + DisplayFormatter.plain(result.bestFixedZone()) + ", the best zone in hindsight"))
                .row(List.of(
                        "optimum",
                        EstimateFormat.rounded(result.optimum()),
                        "" + result.optimumMoves(),
                        "the best moves, had all values been known in advance"))
                .text();
    }

    private static String verdict(Backtest.Result result) {
        Double share = result.shareOfSaving();
        double saved = result.bestFixed() - result.mean();
        String amount = EstimateFormat.rounded(Math.abs(saved)) + " " + DisplayFormatter.plain(result.unit())
                + (result.bestFixed() > 0
                        ? " (" + EstimateFormat.percent(Math.abs(saved) / result.bestFixed()) + ")"
                        : "");
        if (saved < 0) {
            return "The rules lose " + amount + " against the best fixed zone.";
        }
        return share == null
                ? "No move pays: one zone is the best plan."
                : "The rules save " + amount + " against the best fixed zone: " + EstimateFormat.percent(share)
                        + " of what the optimum saves.";
    }

    private static String year(YearlyResult year, String home) {
        Table table = new Table(List.of("PER YEAR", year.unit(), "MEANING"))
                .row(List.of("worstZone", EstimateFormat.rounded(year.worstZone()), "always in the worst zone"))
                .row(List.of(
                        "averageZone",
                        EstimateFormat.rounded(year.averageZone()),
                        "always in one zone, chosen by chance"))
                .row(List.of("bestFixed", EstimateFormat.rounded(year.bestFixed()), "always in " + home))
                .row(List.of("rules", EstimateFormat.rounded(year.rules()), "the rules of QONNECT"));
        Double watts = year.watts();
        return table.text() + "\nFor " + EstimateFormat.rounded(year.cores()) + (year.cores() == 1 ? " core" : " cores")
                + (watts == null ? "" : " and " + EstimateFormat.rounded(watts) + " W")
                + ", choosing the best zone saves " + EstimateFormat.rounded(year.savedByChoosing()) + " " + year.unit()
                + " a year against the average zone. Following "
                + (year.savedByFollowing() < 0 ? "loses " : "saves another ")
                + EstimateFormat.rounded(Math.abs(year.savedByFollowing())) + " " + year.unit() + ".\n"
                + traffic(year, home);
    }

    private static String traffic(YearlyResult year, String home) {
        YearlyResult.Traffic traffic = year.traffic();
        if (traffic == null) {
            return "";
        }
        String price = "At " + EstimateFormat.rounded(traffic.pricePerGigabyte()) + " " + traffic.currency() + "/GB, ";
        Double breakEven = traffic.breakEvenBytesPerSecond();
        return (traffic.bytesPerSecond() == 0
                        ? ""
                        : price + rate(traffic.bytesPerSecond()) + " to and from " + home + " cost "
                                + EstimateFormat.rounded(traffic.cost()) + " " + traffic.currency() + " a year"
                                + (traffic.currency().equals(year.unit())
                                        ? ", which the rules weigh and pay.\n"
                                        : ", which the rules do not weigh.\n"))
                + (breakEven == null
                        ? ""
                        : price + "these moves stop paying at " + rate(breakEven) + " to and from " + home + ".\n");
    }

    private static String rate(double bytesPerSecond) {
        return bytesPerSecond < 1e6
                ? EstimateFormat.rounded(bytesPerSecond / 1e3) + " kB/s"
                : EstimateFormat.rounded(bytesPerSecond / 1e6) + " MB/s";
    }

    private static String chart(Backtest backtest) {
        List<Backtest.Zone> zones = backtest.result().zones();
        Table table = new Table(List.of("ZONE", "MEAN", "TIME THERE", "WHEN"));
        for (int i = 0; i < zones.size(); i++) {
            Backtest.Zone zone = zones.get(i);
            table.row(List.of(
                    DisplayFormatter.plain(zone.name()),
                    EstimateFormat.rounded(zone.mean()),
                    EstimateFormat.percent(zone.shareOfTime()),
                    Sparkline.of(backtest.presence(i), 0, 1, CHART_WIDTH)));
        }
        double[] saved = backtest.savedSoFar();
        var range = Arrays.stream(saved).summaryStatistics();
        return table.row(List.of(
                        "saved so far",
                        "",
                        "",
                        Sparkline.of(saved, Math.min(0, range.getMin()), Math.max(0, range.getMax()), CHART_WIDTH)))
                .text();
    }
}

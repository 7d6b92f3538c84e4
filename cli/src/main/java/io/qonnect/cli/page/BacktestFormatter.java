package io.qonnect.cli.page;

import io.qonnect.cli.render.Sparkline;
import io.qonnect.cli.render.Table;
import io.qonnect.client.backtest.Backtest;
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
                + plans(result) + "\n" + verdict(result) + "\n\n" + chart(backtest);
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

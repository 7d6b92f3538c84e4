package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.analysis.backtest.JobBacktest;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.EstimateFormat;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;

/** Formats the output of {@code backtest --takes}: what choosing the zone saves, and what waiting adds. */
public final class JobBacktestFormatter {
    private JobBacktestFormatter() {}

    public static String text(JobBacktest.Result result) {
        Table table = new Table(
                List.of("ZONE", "AT ONCE", "WAITING", "OPTIMUM", "OF ITS SAVING", "MEAN WAIT", "USUAL START"));
        result.zones().forEach((zone, means) -> table.row(row(DisplayFormatter.plain(zone), means)));
        JobBacktest.Means fixed = result.averageZone();
        JobBacktest.Means free = result.anyZone();
        String unit = DisplayFormatter.plain(result.unit());
        String summary = "Within one zone, waiting " + saving(fixed.atOnce(), fixed.rules(), unit) + ".\n";
        if (result.zones().size() > 1) {
            table.row(row("(average zone)", fixed)).row(row("(any zone)", free));
            summary += "Choosing the zone " + saving(fixed.atOnce(), free.atOnce(), unit) + ". Waiting then "
                    + saving(free.atOnce(), free.rules(), unit) + ".\n";
        }
        return summary + "\nMean " + result.metric() + " in " + unit + " during the runs of "
                + DisplayFormatter.count(result.jobs(), "Job") + ":\n" + table.text();
    }

    private static List<String> row(String zone, JobBacktest.Means means) {
        return List.of(
                zone,
                EstimateFormat.rounded(means.atOnce()),
                EstimateFormat.rounded(means.rules()),
                EstimateFormat.rounded(means.optimum()),
                means.shareOfSaving() == null ? "-" : EstimateFormat.percent(means.shareOfSaving()),
                DisplayFormatter.span(Duration.ofSeconds(means.waitSeconds())),
                LocalTime.of(means.usualStartHour(), 0) + " UTC");
    }

    private static String saving(double before, double after, String unit) {
        double size = Math.abs(before - after);
        return (after > before ? "loses " : "saves ") + EstimateFormat.rounded(size) + " " + unit
                + SavingsReportFormatter.share(size, before);
    }
}

package io.qonnect.cli.command.inspect;

import io.qonnect.admission.series.ZoneCalendar;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.BacktestFormatter;
import io.qonnect.cli.page.JobBacktestFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.backtest.Backtest;
import io.qonnect.client.analysis.backtest.BacktestSettings;
import io.qonnect.client.analysis.backtest.BacktestWorkload;
import io.qonnect.client.analysis.backtest.JobBacktest;
import io.qonnect.client.analysis.backtest.MetricSeries;
import io.qonnect.client.analysis.backtest.MetricSeriesAssembler;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "backtest",
        header = "Estimate savings from past prices or carbon intensities",
        description = {
            "Shows what moving would have saved on past prices or carbon intensities.",
            "Runs the placement rules in simulated time, for one component that may be in any zone, and compares them"
                    + " with the best fixed zone and the optimum. Needs no federation."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect backtest -f prices.csv --metric energy.price --unit EUR/MWh",
            "  qonnect backtest -f de.csv -f fr.csv --metric carbon --unit g/kWh --cores 16"
        })
public final class BacktestCommand extends BaseCommand {

    enum Output {
        text,
        json,
        yaml
    }

    @Mixin
    SeriesFileOptions files = new SeriesFileOptions();

    @Option(
            names = "--metric",
            required = true,
            paramLabel = "METRIC",
            description = "What the values are, such as energy.price or carbon.intensity; less is better.")
    String metric = "";

    @Option(
            names = "--unit",
            required = true,
            paramLabel = "UNIT",
            description = "The unit of the values, such as EUR/MWh or gCO2eq/kWh.")
    String unit = "";

    @Option(
            names = "--move-time",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long both copies run in a move; default ${DEFAULT-VALUE}.")
    String moveTime = "5m";

    @Option(
            names = "--announced",
            arity = "1",
            paramLabel = "true|false",
            description =
                    "Whether the rules know values 12 hours ahead, or up to a Job's deadline; default true for prices, except node prices at uneven times.")
    @Nullable
    Boolean announced;

    @Option(
            names = "--takes",
            paramLabel = "DURATION",
            description = "Instead, replay Jobs of this length that may wait for a better hour.")
    @Nullable
    String takes;

    @Option(
            names = "--finish-by",
            paramLabel = "DURATION",
            description = "With --takes: the time from publishing to the deadline; default 24h.")
    @Nullable
    String finishBy;

    @Option(
            names = "--forecast-error",
            paramLabel = "PERCENT",
            description = "With --takes: the rules see each value too high or too low by this much.")
    double error;

    @Mixin
    WorkloadOptions workload = new WorkloadOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Override
    public Integer call() {
        Duration move = ArgumentParser.parseDuration("--move-time", moveTime);
        String id = metricId();
        BacktestWorkload charged = workload.workload(id, unit);
        if (takes == null ? finishBy != null || error != 0 : charged != null) {
            throw RequestFailed.usage("--finish-by and --forecast-error go with --takes, and --cores does not.");
        }
        SortedMap<String, ZoneCalendar> calendars = files.read(unit, console()::message);
        MetricSeries series = MetricSeriesAssembler.assemble(calendars, console()::message);
        boolean ahead = announced != null ? announced : isUsuallyAnnounced(id, calendars.values());
        console()
                .message(
                        ahead
                                ? "The rules know each value "
                                        + (takes == null ? "12 hours ahead" : "up to the deadline")
                                        + "; if nobody announces these values, add --announced false."
                                : "The rules know each value only from its start.");
        BacktestSettings settings = new BacktestSettings(id, unit, move, ahead, charged);
        if (takes == null) {
            Backtest backtest = Backtest.run(settings, series);
            print(BacktestFormatter.text(backtest), backtest.result());
        } else {
            replayJobs(settings, series, ArgumentParser.parseDuration("--takes", takes));
        }
        return ExitCode.OK;
    }

    private void replayJobs(BacktestSettings settings, MetricSeries series, Duration length) {
        Duration within = ArgumentParser.parseDuration("--finish-by", Objects.requireNonNullElse(finishBy, "24h"));
        if (length.toSeconds() < 1 || within.compareTo(length) < 0) {
            throw RequestFailed.usage("--takes must be at least 1 s, and no longer than --finish-by.");
        }
        if (!(error >= 0 && error <= 100)) {
            throw RequestFailed.usage("--forecast-error must be from 0 to 100.");
        }
        JobBacktest.Result result = JobBacktest.run(settings, series, length, within, error / 100);
        print(JobBacktestFormatter.text(result), result);
    }

    private void print(String text, Object result) {
        console()
                .raw(
                        switch (output) {
                            case text -> text;
                            case json -> DisplayFormatter.json(result);
                            case yaml -> DisplayFormatter.yaml(result);
                        });
    }

    /** Whether values are prices that a market or a tariff announces. Node prices that change at uneven times are spot prices, which nobody announces. */
    private static boolean isUsuallyAnnounced(String id, Collection<ZoneCalendar> calendars) {
        return Metric.byId(id)
                .filter(Metric::isMoney)
                .filter(price ->
                        price == Metric.ENERGY_PRICE || calendars.stream().noneMatch(ZoneCalendar::openEnded))
                .isPresent();
    }

    /** Validates the metric and the unit, and returns the id of the metric. */
    private String metricId() {
        Optional<Metric> known = Metric.named(metric);
        String id = known.map(Metric::id).orElse(metric);
        if (!Metric.isId(id)
                || !Metric.hint(id).isEmpty()
                || known.filter(m -> m.higherIsBetter() || m == Metric.EXCHANGE_RATE)
                        .isPresent()) {
            throw RequestFailed.usage(
                    ("--metric is " + SafeText.quoted(metric) + "; it must be a metric of which less is better:"
                                    + " energy.price, carbon.intensity, cost.node, or one of your own, such as water.usage. "
                                    + Metric.hint(id))
                            .strip());
        }
        ParsedQuantity<Amount> one = LenientMetricValueParser.parse(id, "1 " + unit);
        if (!one.isOk()) {
            throw RequestFailed.usage("--unit is " + SafeText.quoted(unit) + ", which does not fit a value of " + id
                    + "; " + one.allowed() + ".");
        }
        return id;
    }
}

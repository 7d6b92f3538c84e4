package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.BacktestFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.backtest.Backtest;
import io.qonnect.client.backtest.MetricSeries;
import io.qonnect.client.backtest.csv.CsvSeriesReader;
import io.qonnect.client.backtest.csv.InvalidSeriesException;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reader.SafeText;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "backtest",
        description = {
            "Shows what moving would have saved on past prices or carbon intensities.",
            "Runs the placement rules in simulated time, for one component that may be in any zone, and compares them"
                    + " with the best fixed zone and the optimum. Needs no federation."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect backtest -f prices.csv --metric energy.price --unit EUR/MWh",
            "  qonnect backtest -f co2.csv --metric carbon --unit g/kWh --move-time 30m"
        })
public final class BacktestCommand extends BaseCommand {
    private static final int MAX_MEBIBYTES = 32;

    enum Output {
        text,
        json,
        yaml
    }

    @Option(
            names = {"-f", "--filename"},
            required = true,
            paramLabel = "FILE",
            description =
                    "CSV with the columns time, zone and value, or with a time and a column for each zone; - is standard input.")
    Path file = Path.of("-");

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
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "The zone of times without an offset, such as Europe/Berlin; default UTC.")
    @Nullable
    String timeZone;

    @Option(names = "--zones", split = ",", paramLabel = "ZONE", description = "Only these zones of the file.")
    List<String> zones = new ArrayList<>();

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description = "The column of values, if a file with a column of zones has several.")
    @Nullable
    String column;

    @Option(
            names = {"-o", "--output"},
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Override
    public Integer call() {
        Duration move = ArgumentParser.parseDuration("--move-time", moveTime);
        String id = metricId();
        Backtest backtest = Backtest.run(id, unit, move, series());
        console()
                .raw(
                        switch (output) {
                            case text -> BacktestFormatter.text(backtest);
                            case json -> DisplayFormatter.json(backtest.result());
                            case yaml -> DisplayFormatter.yaml(backtest.result());
                        });
        return ExitCode.OK;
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

    private MetricSeries series() {
        CsvSeriesReader reader = new CsvSeriesReader(unit, zoneId(), zones, column);
        boolean piped = file.toString().equals("-");
        String name = piped ? "standard input" : SafeText.file(file.toString());
        int maxBytes = MAX_MEBIBYTES * 1024 * 1024;
        try (InputStream in = piped ? System.in : Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw RequestFailed.refused(
                        name + " is larger than " + MAX_MEBIBYTES + " MiB. Take a shorter time or fewer zones.");
            }
            return reader.read(bytes, console()::message);
        } catch (IOException e) {
            throw RequestFailed.refused(
                    name + (e instanceof NoSuchFileException ? " is not there." : " cannot be read as a file.")
                            + " Check its name and rights.");
        } catch (InvalidSeriesException problem) {
            throw RequestFailed.refused(problem.messageWithLocation(name));
        }
    }

    private @Nullable ZoneId zoneId() {
        try {
            return timeZone == null ? null : ZoneId.of(timeZone);
        } catch (DateTimeException e) {
            throw RequestFailed.usage("--time-zone is " + SafeText.quoted(String.valueOf(timeZone))
                    + "; it must be a zone such as Europe/Berlin or UTC, or an offset such as +01:00.");
        }
    }
}

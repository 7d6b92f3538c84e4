package io.qonnect.cli.command.inspect;

import io.qonnect.admission.series.CsvFile;
import io.qonnect.admission.series.CsvOptions;
import io.qonnect.admission.series.CsvSeriesReader;
import io.qonnect.admission.series.InvalidSeriesException;
import io.qonnect.admission.series.SeriesText;
import io.qonnect.admission.series.ZoneCalendar;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.*;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code backtest} that name its files and say how to read them. */
final class SeriesFileOptions {
    private static final int MAX_MEBIBYTES = 32;
    private static final int MAX_MEBIBYTES_OF_ALL = 64;

    @Option(
            names = {"-f", "--filename"},
            required = true,
            paramLabel = "[ZONE=]FILE",
            description =
                    "CSV with a column of zones, a column for each zone, or the values of one zone; may be repeated; - is standard input.")
    List<String> files = new ArrayList<>();

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "The zone of times without an offset, such as Europe/Berlin; default UTC.")
    @Nullable
    String timeZone;

    @Option(names = "--zones", split = ",", paramLabel = "ZONE", description = "Only these zones of the files.")
    List<String> zones = new ArrayList<>();

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description = "The column of values, if a file has several that are not zones.")
    @Nullable
    String column;

    @Option(names = "--zone-column", paramLabel = "NAME", description = "The column of zones, if it is not detected.")
    @Nullable
    String zoneColumn;

    @Option(
            names = "--where",
            paramLabel = "COLUMN=VALUE",
            description = "Only the rows with this value; may be repeated for other columns.")
    List<String> where = new ArrayList<>();

    @Option(
            names = "--median-of",
            paramLabel = "DURATION",
            description = "Replaces a zone's rows in each period, such as 1d, by their median.")
    @Nullable
    String medianOf;

    @Option(
            names = "--hold",
            description =
                    "Lets a value hold until the next row where rows are missing, instead of leaving that time out.")
    boolean hold;

    /** Reads all files, and passes on how they were read. */
    SortedMap<String, ZoneCalendar> read(String unit, Consumer<String> notes) {
        CsvOptions options = new CsvOptions(
                CsvOptions.Purpose.BACKTEST,
                unit,
                zoneId(),
                zones,
                column,
                zoneColumn,
                CsvOptions.parseWhere(where)
                        .orElseThrow(
                                () -> RequestFailed.usage(
                                        "--where is " + SeriesText.listed(where)
                                                + "; it must be COLUMN=VALUE, once for a column. To choose several zones, use --zones.")),
                period(),
                hold);
        try {
            List<CsvFile> contents = new ArrayList<>();
            for (String file : new LinkedHashSet<>(files)) {
                contents.addAll(load(file));
                if (contents.stream()
                                .mapToLong(content -> content.text().length())
                                .sum()
                        > MAX_MEBIBYTES_OF_ALL << 20) {
                    throw RequestFailed.refused("The files are larger than " + MAX_MEBIBYTES_OF_ALL
                            + " MiB together. Take a shorter time or fewer zones.");
                }
            }
            return CsvSeriesReader.read(contents, options, notes);
        } catch (InvalidSeriesException problem) {
            throw RequestFailed.refused(String.valueOf(problem.getMessage()));
        }
    }

    /** Reads {@code FILE} or {@code ZONE=FILE}. A file whose name has an equals sign wins. */
    private static List<CsvFile> load(String argument) {
        int mark = Files.exists(Path.of(argument)) ? -1 : argument.indexOf('=');
        String path = mark > 0 ? argument.substring(mark + 1) : argument;
        boolean piped = path.equals("-");
        String name = piped ? "standard input" : path;
        try (InputStream in = piped ? System.in : Files.newInputStream(Path.of(path))) {
            return CsvFile.read(name, mark > 0 ? argument.substring(0, mark) : null, in, MAX_MEBIBYTES);
        } catch (IOException e) {
            throw RequestFailed.refused(SafeText.file(name)
                    + (e instanceof NoSuchFileException ? " is not there." : " cannot be read as a file.")
                    + " Check its name and rights.");
        }
    }

    private @Nullable Duration period() {
        if (medianOf == null) {
            return null;
        }
        Duration period = ArgumentParser.parseDuration("--median-of", medianOf);
        if (period.toSeconds() < 1 || period.toMillisPart() != 0) {
            throw RequestFailed.usage("--median-of is " + SafeText.quoted(medianOf)
                    + "; it must be whole seconds or more, such as 1h or 1d.");
        }
        return period;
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

package io.qonnect.signals.camel;

import io.qonnect.admission.series.CsvFile;
import io.qonnect.admission.series.CsvOptions;
import io.qonnect.admission.series.CsvSeriesReader;
import io.qonnect.admission.series.InvalidSeriesException;
import io.qonnect.kb.quantity.DurationParser;
import io.qonnect.kb.reading.Reading;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.*;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the CSV Kamelet the reader of {@code backtest}. The Kamelet looks this bean up by name, because it also runs under Camel K, where QONNECT's classes are absent.
 */
public final class CsvCalendarLoader {
    /** The name under which the Kamelet looks for this bean. */
    static final String BEAN = "qonnectCsvLoader";

    private static final Logger LOG = LoggerFactory.getLogger(CsvCalendarLoader.class);
    private static final int MAX_MEBIBYTES = 4;

    /** How each source's file was last read, so that only a change is logged. */
    private final Map<String, List<String>> lastNotes = new ConcurrentHashMap<>();

    CsvCalendarLoader() {}

    /**
     * Reads the file of a source, and returns each zone's intervals in Unix seconds. The zone of a file that names none is the empty text.
     *
     * @param settings the properties of the Kamelet
     * @throws IOException with the problem that the source publishes
     */
    public Map<String, List<Map<String, Number>>> load(
            String source, String file, Map<String, @Nullable String> settings) throws IOException {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new IOException("The file " + file + " is missing or cannot be read.");
        }
        List<String> notes = new ArrayList<>();
        Map<String, List<Map<String, Number>>> zones = new TreeMap<>();
        try (InputStream in = Files.newInputStream(path)) {
            // without its folder, the name leaves room for the advice in a problem, which is cut at 300 characters
            CsvSeriesReader.read(
                            CsvFile.read(String.valueOf(path.getFileName()), null, in, MAX_MEBIBYTES),
                            options(settings),
                            notes::add)
                    .forEach((zone, calendar) -> zones.put(
                            zone,
                            calendar.intervals().stream()
                                    .map(CsvCalendarLoader::toMap)
                                    .toList()));
        } catch (InvalidSeriesException problem) {
            throw new IOException(problem.getMessage(), problem);
        }
        if (!notes.equals(lastNotes.put(source, notes))) {
            LOG.info("A source has read its file source={} how={}", source, String.join(" ", notes));
        }
        return zones;
    }

    private static CsvOptions options(Map<String, @Nullable String> settings) throws IOException {
        Function<String, Optional<String>> setting = name -> Optional.ofNullable(settings.get(name));
        return new CsvOptions(
                CsvOptions.Purpose.SOURCE,
                setting.apply("unit").orElse(""),
                setting.apply("timeZone").map(ZoneId::of).orElse(null),
                setting.apply("zone").stream().toList(),
                settings.get("column"),
                settings.get("zoneColumn"),
                CsvOptions.parseWhere(setting.apply("where")
                                .map(where -> List.of(where.split(",", -1)))
                                .orElse(List.of()))
                        .orElseThrow(
                                () -> new IOException("The setting where must be COLUMN=VALUE, once for a column.")),
                setting.apply("medianOf")
                        .flatMap(span -> DurationParser.parse(span).value())
                        .orElse(null),
                true);
    }

    private static Map<String, Number> toMap(Reading.Interval interval) {
        return Map.of(
                "from",
                interval.from().getEpochSecond(),
                "until",
                interval.until().getEpochSecond(),
                "value",
                interval.value());
    }
}

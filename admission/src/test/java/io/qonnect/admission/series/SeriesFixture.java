package io.qonnect.admission.series;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.qonnect.kb.reading.Reading;
import java.io.*;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.*;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads texts as files with the options of a test, and describes the result in one line. */
final class SeriesFixture {
    final List<String> notes = new ArrayList<>();
    CsvOptions.Purpose purpose = CsvOptions.Purpose.BACKTEST;
    String unit = "EUR/MWh";

    @Nullable
    ZoneId timeZone;

    List<String> zones = List.of();

    @Nullable
    String column;

    @Nullable
    String zoneColumn;

    Map<String, String> where = Map.of();

    @Nullable
    Duration medianOf;

    boolean hold;

    SeriesFixture inBerlin() {
        timeZone = ZoneId.of("Europe/Berlin");
        return this;
    }

    static List<CsvFile> files(String name, byte[] bytes) {
        try {
            return CsvFile.read(name, null, new ByteArrayInputStream(bytes), 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static CsvFile file(String name, String text) {
        return files(name, text.getBytes(UTF_8)).get(0);
    }

    String read(String text) {
        return read(file("f", text));
    }

    /** Returns each zone with its start, and then the minutes and the value of each interval. A gap has the value "-". */
    String read(CsvFile... files) {
        notes.clear();
        List<String> words = new ArrayList<>();
        CsvSeriesReader.read(
                        List.of(files),
                        new CsvOptions(purpose, unit, timeZone, zones, column, zoneColumn, where, medianOf, hold),
                        notes::add)
                .forEach((zone, calendar) -> {
                    Instant time = calendar.intervals().get(0).from();
                    words.add(zone + "@" + time.toString().replace(":00Z", ""));
                    for (Reading.Interval interval : calendar.intervals()) {
                        if (!interval.from().equals(time)) {
                            words.add(Duration.between(time, interval.from()).toMinutes() + ":-");
                        }
                        time = interval.until();
                        words.add(Duration.between(interval.from(), time).toMinutes() + ":"
                                + Double.toString(interval.value()).replaceFirst("\\.0$", ""));
                    }
                    if (calendar.openEnded()) {
                        words.add("...");
                    }
                });
        return String.join(" ", words);
    }

    String problem(String text) {
        return problemOf(() -> read(text));
    }

    String problem(CsvFile... files) {
        return problemOf(() -> read(files));
    }

    static String problemOf(Runnable reading) {
        return String.valueOf(
                catchThrowableOfType(InvalidSeriesException.class, reading::run).getMessage());
    }

    String notes() {
        return String.join(" ", notes);
    }
}

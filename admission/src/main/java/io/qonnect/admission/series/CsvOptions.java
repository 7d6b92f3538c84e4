package io.qonnect.admission.series;

import io.qonnect.kb.problem.SafeText;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a user says about CSV files. The reader detects what is null or empty here.
 *
 * @param unit the unit that the values are said to have
 * @param timeZone the time zone of times without an offset
 * @param zones the zones to read
 * @param where the cell that a row must have to be read, by the name of its column
 * @param medianOf the length of the periods whose rows are replaced by their median
 * @param hold whether a value holds until the next row even where rows are missing from even steps
 */
public record CsvOptions(
        Purpose purpose,
        String unit,
        @Nullable ZoneId timeZone,
        List<String> zones,
        @Nullable String valueColumn,
        @Nullable String zoneColumn,
        Map<String, String> where,
        @Nullable Duration medianOf,
        boolean hold) {
    /** Who reads the files. */
    public enum Purpose {
        /** A person replays the past and reads the notes, so times without an offset may be taken as UTC. */
        BACKTEST,
        /** A source publishes a calendar, and nobody watches. */
        SOURCE
    }

    /** The options that messages advise, with their names on the command line and in a source. */
    enum Setting {
        TIME_ZONE("--time-zone", "timeZone"),
        ZONES("--zones", "zone"),
        COLUMN("--column", "column"),
        ZONE_COLUMN("--zone-column", "zoneColumn"),
        WHERE("--where", "where"),
        MEDIAN_OF("--median-of", "medianOf");

        private final String flag;
        private final String property;

        Setting(String flag, String property) {
            this.flag = flag;
            this.property = property;
        }
    }

    /** Reads conditions of the form {@code COLUMN=VALUE}; empty = one has another form, or two name the same column. */
    public static Optional<Map<String, String>> parseWhere(List<String> conditions) {
        Map<String, String> where = new LinkedHashMap<>();
        for (String condition : conditions) {
            String[] parts = condition.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank() || where.put(parts[0].strip(), parts[1].strip()) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(where);
    }

    String name(Setting setting) {
        return purpose == Purpose.BACKTEST ? setting.flag : setting.property;
    }

    /** Returns a setting with a value, as the user would write it in a shell or in YAML. */
    String example(Setting setting, String value) {
        return name(setting)
                + (purpose == Purpose.BACKTEST ? " " : ": ")
                + (value.matches("[\\w=/.+-]+") ? value : SafeText.quoted(value));
    }

    /** Returns the names of all columns that the options refer to. */
    List<String> namedColumns() {
        return Stream.concat(Stream.of(valueColumn, zoneColumn).filter(Objects::nonNull), where.keySet().stream())
                .toList();
    }
}

package io.qonnect.admission.kubernetes;

import io.qonnect.kb.reader.DidYouMean;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.LocatedValue;
import io.qonnect.kb.reader.ValueChecks;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the schedule and the time zone of a CronJob, as an API server does. */
final class CronScheduleCheck {

    /** One of the five fields of a schedule. {@code names} stand for the numbers from {@code min} on. */
    private record Field(String name, int min, int max, List<String> names) {}

    private static final List<Field> FIELDS = List.of(
            new Field("minute", 0, 59, List.of()),
            new Field("hour", 0, 23, List.of()),
            new Field("day of the month", 1, 31, List.of()),
            new Field(
                    "month",
                    1,
                    12,
                    List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")),
            new Field("day of the week", 0, 6, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat")));

    private static final Pattern MACRO =
            Pattern.compile("@(yearly|annually|monthly|weekly|daily|midnight|hourly|every .+)");
    private static final Pattern RANGE = Pattern.compile("(?:[*?][^/]*|(\\w+)(?:-(\\w+))?)(?:/0*[1-9][0-9]*)?");

    /** The zones of Java, and those of the IANA database that Java omits or that an older JDK lacks. */
    private static final Set<String> ZONES = Stream.concat(
                    ZoneId.getAvailableZoneIds().stream().filter(zone -> !zone.startsWith("SystemV/")),
                    Stream.of(
                            "EST",
                            "HST",
                            "MST",
                            "ROC",
                            "GMT+0",
                            "GMT-0",
                            "Europe/Kyiv",
                            "Pacific/Kanton",
                            "America/Ciudad_Juarez",
                            "America/Coyhaique"))
            .collect(Collectors.toUnmodifiableSet());

    private CronScheduleCheck() {}

    static void checkSchedule(LocatedValue at, ValueChecks checks) {
        String schedule = at.value().asText();
        List<String> values = List.of(schedule.strip().split("\\s+", -1));
        if (schedule.contains("TZ=")) {
            checks.add(
                    at.wrong(ErrorCodes.VALUE, "a schedule cannot name a time zone", "Write the zone under timeZone"));
        } else if (values.size() == FIELDS.size()) {
            for (int i = 0; i < values.size(); i++) {
                checkField(at, FIELDS.get(i), values.get(i), checks);
            }
        } else if (!MACRO.matcher(schedule).matches()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "a schedule has five fields: minute, hour, day of the month, month and day of the week",
                    "Write it like \"0 3 * * *\", without seconds and year"));
        }
    }

    private static void checkField(LocatedValue at, Field field, String value, ValueChecks checks) {
        if (!Stream.of(value.split(",", -1)).allMatch(range -> range.isEmpty() || isRange(range, field))) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "the " + field.name() + " is *, or numbers, ranges and steps from " + field.min() + " to "
                            + field.max(),
                    "Correct the " + field.name()));
        }
    }

    private static boolean isRange(String text, Field field) {
        Matcher range = RANGE.matcher(text);
        if (!range.matches() || range.group(1) == null) {
            return range.matches();
        }
        int first = number(range.group(1), field);
        int last = range.group(2) == null ? first : number(range.group(2), field);
        return field.min() <= first && first <= last && last <= field.max();
    }

    /** Returns the value of a number or name; -1 = the text is neither. */
    private static int number(String text, Field field) {
        int named = field.names().indexOf(text.toLowerCase(Locale.ROOT));
        if (named >= 0) {
            return field.min() + named;
        }
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    }

    static void checkTimeZone(LocatedValue at, ValueChecks checks) {
        String zone = at.value().asText();
        if (!ZONES.contains(zone)) {
            String hint = DidYouMean.hint(zone, ZONES.stream().sorted().toList());
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "a time zone is a name from the IANA database",
                    hint.isEmpty() ? "Write it like Europe/Berlin or Etc/UTC" : hint));
        }
    }
}

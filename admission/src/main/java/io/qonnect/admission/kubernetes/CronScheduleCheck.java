package io.qonnect.admission.kubernetes;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.demand.CronField;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the schedule and the time zone of a CronJob, as an API server does. */
final class CronScheduleCheck {

    private static final Pattern MACRO =
            Pattern.compile("@(yearly|annually|monthly|weekly|daily|midnight|hourly|every .+)");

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
        } else if (values.size() == CronField.ALL.size()) {
            for (int i = 0; i < values.size(); i++) {
                checkField(at, CronField.ALL.get(i), values.get(i), checks);
            }
        } else if (!MACRO.matcher(schedule).matches()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "a schedule has five fields: minute, hour, day of the month, month and day of the week",
                    "Write it like \"0 3 * * *\", without seconds and year"));
        }
    }

    private static void checkField(LocatedValue at, CronField field, String value, ValueChecks checks) {
        if (field.parse(value).isEmpty()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "the " + field.name() + " is *, or numbers, ranges and steps from " + field.min() + " to "
                            + field.max(),
                    "Correct the " + field.name()));
        }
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

package io.qonnect.demand;

import java.util.BitSet;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts the runs of a CronJob that can be under way at once, if the CronJob lets them overlap. Only the minutes and
 * hours of the schedule are read: every day counts as a day with runs.
 */
final class CronOverlapCalculator {
    /**
     * How long a run without a deadline is assumed to last: one hour, and long enough to meet the next hourly run. Such
     * a run may last for ever, but to assume that would refuse the nightly backup of many charts.
     */
    private static final long ASSUMED_SECONDS = 3601;

    private static final int MINUTES_OF_DAY = 24 * 60;

    private static final Pattern DURATION_PART =
            Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{0,18})?|\\.[0-9]{1,18})(ms|h|m|s)");
    private static final Map<String, Double> UNIT_SECONDS = Map.of("h", 3600.0, "m", 60.0, "s", 1.0, "ms", 0.001);

    private CronOverlapCalculator() {}

    /**
     * Returns the largest number of runs that start within the time that one run lasts; at least 1.
     *
     * @param deadlineSeconds the longest time of a run; 0 = there is no deadline
     */
    static long runs(String schedule, long deadlineSeconds) {
        long seconds = deadlineSeconds > 0 ? deadlineSeconds : ASSUMED_SECONDS;
        String text = schedule.strip();
        if (text.startsWith("@every")) {
            return dividedUp(seconds, intervalSeconds(text));
        }
        BitSet starts = starts(text.equals("@hourly") ? "0 *" : text.startsWith("@") ? "0 0" : text);
        long minutes = dividedUp(seconds, 60);
        int rest = (int) (minutes % MINUTES_OF_DAY);
        int inRest = starts.stream()
                .filter(start -> start < MINUTES_OF_DAY)
                .map(start -> starts.get(start, start + rest).cardinality())
                .max()
                .orElse(0);
        return Math.max(1, minutes / MINUTES_OF_DAY * (starts.cardinality() / 2) + inRest);
    }

    /** Returns the minutes of two days in which a run starts, so that a span across midnight needs no special case. */
    private static BitSet starts(String schedule) {
        String[] fields = schedule.split("\\s+", -1);
        BitSet minutes = values(fields[0], CronField.MINUTE);
        BitSet starts = new BitSet();
        values(fields.length > 1 ? fields[1] : "*", CronField.HOUR).stream()
                .forEach(hour -> minutes.stream().forEach(minute -> {
                    starts.set(hour * 60 + minute);
                    starts.set(MINUTES_OF_DAY + hour * 60 + minute);
                }));
        return starts;
    }

    /** Returns the values that a field selects. A field that cannot be read selects all. */
    private static BitSet values(String text, CronField field) {
        return field.parse(text).or(() -> field.parse("*")).orElseThrow();
    }

    /** Reads the interval of a schedule such as {@code @every 1h30m}; at least one second. */
    private static long intervalSeconds(String schedule) {
        double seconds = DURATION_PART
                .matcher(schedule)
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * UNIT_SECONDS.getOrDefault(part.group(2), 0.0))
                .sum();
        return Math.max(1, (long) seconds);
    }

    private static long dividedUp(long amount, long unit) {
        return (amount - 1) / unit + 1;
    }
}

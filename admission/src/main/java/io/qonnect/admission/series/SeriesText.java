package io.qonnect.admission.series;

import io.qonnect.kb.problem.SafeText;
import java.time.Duration;
import java.util.Collection;
import java.util.stream.Collectors;

/** Formats lists, counts and spans of time for the notes and errors about a series. */
public final class SeriesText {
    private static final int MAX_LISTED = 30;

    private SeriesText() {}

    /** Returns names from a file, quoted and separated by commas. */
    public static String listed(Collection<String> names) {
        return names.stream().limit(MAX_LISTED).map(SafeText::quoted).collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED ? ", ..." : "");
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns a span in the largest unit that divides it, such as {@code 15 min} or {@code 1 d}. */
    static String span(Duration span) {
        long seconds = span.toSeconds();
        if (seconds % 3600 == 0) {
            return seconds % 86_400 == 0 ? span.toDays() + " d" : span.toHours() + " h";
        }
        return seconds % 60 == 0 ? span.toMinutes() + " min" : seconds + " s";
    }
}

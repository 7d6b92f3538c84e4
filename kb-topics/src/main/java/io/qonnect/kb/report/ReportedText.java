package io.qonnect.kb.report;

import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Bounds and cleans text that a container, a kubelet or a controller wrote. The records of a report apply these rules in
 * their constructors, so the rules hold for readers too, whatever an agent has sent.
 */
final class ReportedText {
    private static final int MAX_NAME_LENGTH = 253;
    private static final int MAX_SENTENCE_LENGTH = 400;
    private static final int MAX_TAIL_LENGTH = 1000;
    private static final int MAX_TAIL_LINES = 20;
    private static final String CUT = "...";

    /** Matches characters that control a terminal or the direction of text, except tabs and line feeds. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\t\\n]]");

    private static final Pattern SPACES = Pattern.compile("\\s+");

    private ReportedText() {}

    /** Returns a name or a state as one line; empty if it is missing. */
    static String name(@Nullable String text) {
        return text == null ? "" : head(text, MAX_NAME_LENGTH);
    }

    /** Returns the beginning of a message as one line; null if there is no text. */
    static @Nullable String sentence(@Nullable String text) {
        return text == null || text.isBlank() ? null : head(text, MAX_SENTENCE_LENGTH);
    }

    /** Returns the last lines of a program's output; null if there is no text. */
    static @Nullable String tail(@Nullable String text) {
        List<String> lines =
                text == null ? List.of() : clean(text).stripTrailing().lines().toList();
        if (lines.isEmpty()) {
            return null;
        }
        String last = String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_TAIL_LINES), lines.size()));
        return length(last) <= MAX_TAIL_LENGTH
                ? last
                : CUT + last.substring(last.offsetByCodePoints(last.length(), CUT.length() - MAX_TAIL_LENGTH));
    }

    private static String head(String text, int max) {
        String line = SPACES.matcher(clean(text).strip()).replaceAll(" ");
        return length(line) <= max ? line : line.substring(0, line.offsetByCodePoints(0, max - CUT.length())) + CUT;
    }

    private static String clean(String text) {
        String lines = SafeText.withoutColours(text).replace("\r\n", "\n").replace('\r', '\n');
        return INVISIBLE.matcher(lines).replaceAll("\uFFFD");
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}

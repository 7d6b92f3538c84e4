package io.qonnect.kb.problem;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Makes untrusted text safe for messages: cuts it to 80 characters, and escapes control characters and unusual spaces.
 */
public final class SafeText {
    private static final int MAX_LENGTH = 80;
    private static final int MAX_FILE_NAME_LENGTH = 160;

    /** Matches the escape sequences with which programs colour their logs. */
    private static final Pattern COLOURS = Pattern.compile("\\e\\[[0-9;]{0,32}[mK]");

    private SafeText() {}

    /** Returns the text truncated, escaped and in double quotes. */
    public static String quoted(String text) {
        return '"' + plain(text) + '"';
    }

    /** Returns the text truncated and escaped. */
    public static String plain(String text) {
        return plain(text, MAX_LENGTH);
    }

    /** Returns the text truncated to {@code maxLength} characters and escaped. */
    public static String plain(String text, int maxLength) {
        StringBuilder shown = new StringBuilder();
        int[] points = text.codePoints().limit(maxLength + 1L).toArray();
        for (int i = 0; i < Math.min(points.length, maxLength); i++) {
            append(shown, points[i]);
        }
        return points.length > maxLength ? shown.append("...").toString() : shown.toString();
    }

    /**
     * Returns a file name, escaped. A long name is truncated at the start, because the end distinguishes it from other
     * files.
     */
    public static String file(String name) {
        int over = name.codePointCount(0, name.length()) - MAX_FILE_NAME_LENGTH;
        return over <= 0
                ? plain(name, MAX_FILE_NAME_LENGTH)
                : "..." + plain(name.substring(name.offsetByCodePoints(0, over)), MAX_FILE_NAME_LENGTH);
    }

    /**
     * Returns a suggested fix if the text contains a character that only looks like a space, as in text copied from web
     * pages.
     */
    public static Optional<String> lookalikeSpaceFix(String text) {
        return text.codePoints()
                .filter(c -> c != ' ' && Character.getType(c) == Character.SPACE_SEPARATOR)
                .mapToObj(c -> String.format("Write a space for U+%04X, which only looks like one", c))
                .findFirst();
    }

    private static void append(StringBuilder shown, int point) {
        if (point == ' ') {
            shown.append(' ');
            return;
        }
        switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR,
                    Character.UNASSIGNED -> shown.append(String.format("\\u%04x", point));
            default -> shown.appendCodePoint(point);
        }
    }

    /** Returns a program's output without the escape sequences that colour it. */
    public static String withoutColours(String text) {
        return COLOURS.matcher(text).replaceAll("");
    }
}

package io.qonnect.cli.render;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Breaks long lines between words. In a table row, continuation lines are aligned with the last column; elsewhere they
 * are indented by two spaces. A word that is too long is not split, so that it can be copied.
 */
public final class LineWrapper {
    private static final Pattern COLUMN_GAP = Pattern.compile("(?<=\\S) {2,}(?=\\S)");

    /** Minimum width of a table's last column for text to be wrapped within that column. */
    private static final int NARROWEST_COLUMN = 40;

    private LineWrapper() {}

    /** Returns the text with each line wrapped to the width. */
    public static String wrap(String text, int width) {
        return text.lines().map(line -> wrapLine(line, width)).collect(Collectors.joining("\n"))
                + (text.endsWith("\n") ? "\n" : "");
    }

    private static String wrapLine(String line, int width) {
        if (line.length() <= width) {
            return line;
        }
        String indent = " ".repeat(continuationColumn(line, width));
        StringBuilder wrapped = new StringBuilder();
        String rest = line;
        while (rest.length() > width) {
            int space = rest.lastIndexOf(' ', width);
            if (space <= indent.length()) {
                space = rest.indexOf(' ', Math.max(width, indent.length()));
            }
            if (space < 0) {
                break;
            }
            wrapped.append(rest.substring(0, space).stripTrailing()).append('\n');
            rest = indent + rest.substring(space).stripLeading();
        }
        return wrapped.append(rest).toString();
    }

    private static int continuationColumn(String line, int width) {
        int column = line.length() - line.stripLeading().length() + 2;
        Matcher gap = COLUMN_GAP.matcher(line);
        while (gap.find() && gap.end() <= width - NARROWEST_COLUMN) {
            column = gap.end();
        }
        return column;
    }
}

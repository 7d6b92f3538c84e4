package io.qonnect.admission.document;

import java.util.Arrays;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Replaces tabs that separate tokens, such as after a colon or at the end of a line, with spaces. YAML allows such
 * tabs, but the parser rejects them. Tabs inside strings are kept, and so are tabs in indentation, which YAML forbids.
 */
final class TabReplacer {
    private static final int NONE = -1;

    /** Characters that may precede the first word of a line. Kubectl accepts no tab among them. */
    private static final String INDENTATION = " \t-?";

    private final int[] text;

    private TabReplacer(String text) {
        this.text = text.codePoints().toArray();
    }

    static String separateBySpaces(String text, LoadSettings settings) {
        if (text.indexOf('\t') < 0) {
            return text;
        }
        TabReplacer tabs = new TabReplacer(text);
        int[] restored = tabs.restored(tabs.spaced(), settings);
        return new String(restored, 0, restored.length);
    }

    /** Returns the text with each tab outside indentation replaced by a space, even within scalars. */
    private int[] spaced() {
        int[] spaced = text.clone();
        for (int start = 0, end; start < text.length; start = end + 1) {
            end = next(start, '\n', '\r');
            int content = start;
            while (content < end && INDENTATION.indexOf(text[content]) >= 0) {
                content++;
            }
            int last = end;
            while (last > start && isBlank(text[last - 1])) {
                last--;
            }
            for (int i = start; i < end; i++) {
                if (text[i] == '\t' && (i > content || (i >= last && last > start))) {
                    spaced[i] = ' ';
                }
            }
        }
        return spaced;
    }

    /** Restores the tabs within scalars. Parse errors are ignored here, because the main parse reports them. */
    private int[] restored(int[] spaced, LoadSettings settings) {
        String readable = new String(spaced, 0, spaced.length);
        try {
            for (Event event : new Parse(settings).parseString(readable)) {
                if (event instanceof ScalarEvent scalar) {
                    int start = start(scalar);
                    int end = scalar.getEndMark().map(Mark::getIndex).orElse(NONE);
                    if (start != NONE && start < end) {
                        System.arraycopy(text, start, spaced, start, end - start);
                    }
                }
            }
        } catch (YamlEngineException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return spaced;
        }
        return spaced;
    }

    /**
     * Returns the index at which a scalar's content begins: after any anchor and tag, or after the header line of a
     * {@code |} or {@code >} block.
     */
    private int start(ScalarEvent scalar) {
        int start = scalar.getStartMark().map(Mark::getIndex).orElse(NONE);
        if (start == NONE) {
            return NONE;
        }
        boolean block = scalar.getScalarStyle() == ScalarStyle.LITERAL || scalar.getScalarStyle() == ScalarStyle.FOLDED;
        if (block) {
            return next(start, '\n', '\r');
        }
        int at = start;
        while (at < text.length && (text[at] == '&' || text[at] == '!')) {
            at = next(at, '\t', '\n', '\r', ' ');
            while (at < text.length && isBlank(text[at])) {
                at++;
            }
        }
        return at;
    }

    private static boolean isBlank(int c) {
        return c == ' ' || c == '\t';
    }

    /**
     * Returns the index of the next occurrence of any of the characters, which must be sorted; the text's length if
     * none occurs.
     */
    private int next(int from, int... ends) {
        int at = from;
        while (at < text.length && Arrays.binarySearch(ends, text[at]) < 0) {
            at++;
        }
        return at;
    }
}

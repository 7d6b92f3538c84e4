package io.qonnect.kb.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Shortens lists, and fits texts into sentences. */
public final class Phrases {
    private Phrases() {}

    /** Lists at most {@code max} names and counts the others, as in {@code a, b and 4 more}. */
    public static String firstOf(Collection<String> names, int max) {
        return names.stream().limit(max).collect(Collectors.joining(", ")) + andMore(names.size() - max);
    }

    /** Returns the end of a list that leaves out some items; empty = it leaves out none. */
    public static String andMore(long omitted) {
        return omitted > 0 ? " and " + omitted + " more" : "";
    }

    /** Returns a text without its final full stop. */
    public static String clause(String text) {
        return text.replaceFirst("\\.$", "");
    }

    /** Returns a text with a final full stop. */
    public static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}

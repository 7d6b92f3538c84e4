package io.qonnect.kb.problem;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests known words for misspelt ones. */
public final class DidYouMean {
    private static final int MAX_LETTERS = 40;

    private DidYouMean() {}

    /** Returns a sentence that suggests a known word; empty when nothing known is near. */
    public static String hint(String written, Collection<String> known) {
        return nearest(written, known)
                .map(near -> "Write \"" + near + "\" if you meant that")
                .orElse("");
    }

    /**
     * Returns the known word with the smallest edit distance; empty if none is close enough. The allowed distance is a
     * third of the known word's length, but at least one and at most two.
     */
    public static Optional<String> nearest(String written, Collection<String> known) {
        if (written.length() > MAX_LETTERS) {
            return Optional.empty();
        }
        return known.stream()
                .filter(word -> distance(written, word) <= Math.min(2, Math.max(1, word.length() / 3)))
                .min(Comparator.comparingInt((String word) -> distance(written, word))
                        .thenComparing(word -> word));
    }

    /** Joins words in the form {@code a, b or c}. */
    public static String joinWithOr(Collection<String> words) {
        String all = String.join(", ", words);
        int last = all.lastIndexOf(", ");
        return last < 0 ? all : all.substring(0, last) + " or " + all.substring(last + 2);
    }

    /**
     * Returns the edit distance: the number of letters that are changed, added, left out or swapped with their
     * neighbour.
     */
    public static int distance(String a, String b) {
        String left = a.toLowerCase(Locale.ROOT);
        String right = b.toLowerCase(Locale.ROOT);
        int[][] rows = new int[left.length() + 1][right.length() + 1];
        for (int i = 0; i <= left.length(); i++) {
            for (int j = 0; j <= right.length(); j++) {
                if (i == 0 || j == 0) {
                    rows[i][j] = i + j;
                    continue;
                }
                int change = left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1;
                rows[i][j] = Math.min(rows[i - 1][j - 1] + change, 1 + Math.min(rows[i - 1][j], rows[i][j - 1]));
                boolean swapped = i > 1
                        && j > 1
                        && left.charAt(i - 1) == right.charAt(j - 2)
                        && left.charAt(i - 2) == right.charAt(j - 1);
                if (swapped) {
                    rows[i][j] = Math.min(rows[i][j], rows[i - 2][j - 2] + 1);
                }
            }
        }
        return rows[left.length()][right.length()];
    }
}

package io.qonnect.planner.copies.failure;

import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes failures that were wrongly blamed on a component because its caller broke. For example, if a frontend
 * fails while its backend moves, the move is abandoned and recorded as a failure of the backend. That record is cleared
 * if the frontend also fails with a healthy backend and leaves its cluster.
 */
public final class CallerFailureClassifier {
    private static final Pattern TEXT = Pattern.compile("([a-z0-9-]+) in ([a-z0-9-]+) failed by the move: ");

    private CallerFailureClassifier() {}

    /**
     * Returns the failure text for a component whose move broke the calling copy {@code consumer}. {@link #isOver}
     * parses the caller's name and cluster from this text.
     */
    static String text(CopyDraft consumer, String why) {
        return consumer.component + " in " + consumer.cluster + " failed by the move: " + why;
    }

    /**
     * Whether a failure created by {@link #text} can be cleared, because the caller that it names has since failed by
     * its own fault and left its cluster. This cannot repeat endlessly, because the caller does not return to a cluster
     * in which it failed.
     */
    public static boolean isOver(DecisionDraft draft, String failure) {
        Matcher matcher = TEXT.matcher(failure);
        if (!matcher.lookingAt()) {
            return false;
        }
        String own = draft.failuresOf(matcher.group(1)).get(matcher.group(2));
        CopyDraft consumer = draft.copy(matcher.group(1), matcher.group(2));
        return own != null && !TEXT.matcher(own).lookingAt() && (consumer == null || !consumer.state.runs());
    }
}

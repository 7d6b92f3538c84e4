package io.qonnect.planner.copies.failure;

import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles failures that are blamed on a provider because of its consumer. For example, if a frontend fails while its
 * backend moves, the move is abandoned and recorded as a failure of the backend. That record is cleared if the frontend
 * turns out to be at fault: the frontend also failed with healthy providers, and has left its cluster.
 */
public final class CallerFailureHandler {
    private static final Pattern TEXT = Pattern.compile("([a-z0-9-]+) in ([a-z0-9-]+) failed by the move: ");

    private CallerFailureHandler() {}

    /**
     * Returns the failure text to record for the provider. The names of the consumer and its cluster are later parsed
     * from this text.
     */
    static String text(CopyDraft consumer, String why) {
        return consumer.component + " in " + consumer.cluster + " failed by the move: " + why;
    }

    /**
     * Whether a failure recorded for a provider is outdated, because the consumer that caused it has failed by its own
     * fault and left its cluster. This cannot repeat endlessly, because a consumer never returns to a cluster on which
     * it failed.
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

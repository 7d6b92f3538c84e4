package io.qonnect.kb.decision;

import io.qonnect.kb.report.MissingKindMessage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the cause of a failure in its sentence, for decisions of releases that recorded only the sentence. The patterns
 * describe stored data, and do not follow changes of today's messages.
 */
final class ReleasedFailureReader {
    private static final String MISSING_KIND = "KindNotServed in ";
    private static final Pattern CALLER_FAILED = Pattern.compile("([a-z0-9-]+) in ([a-z0-9-]+) failed by the move: ");

    private ReleasedFailureReader() {}

    static FailureCause causeOf(String sentence) {
        if (sentence.startsWith(MISSING_KIND)) {
            return FailureCause.ofMissingKind(
                    MissingKindMessage.kindIn(sentence).orElse(null));
        }
        Matcher caller = CALLER_FAILED.matcher(sentence);
        return caller.lookingAt() ? FailureCause.ofCaller(caller.group(1), caller.group(2)) : FailureCause.OWN;
    }
}

package io.qonnect.kb.disclosure;

import java.time.Instant;

/**
 * Record of the topic {@code commands.secrets.sent}: the stretch of the decision log whose Secrets are all in that topic.
 *
 * @param since the time of the stretch's first decision
 * @param fromStart whether the stretch begins with the first record that the log ever had
 * @param endOffset the offset after the stretch's last record
 */
public record Coverage(Instant since, boolean fromStart, long endOffset) {
    /** The key in the topic. */
    public static final String KEY = "coverage";
}

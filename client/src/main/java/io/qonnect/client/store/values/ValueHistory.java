package io.qonnect.client.store.values;

import java.time.Instant;
import java.util.Collections;

/**
 * The past from which advice takes its monthly figures.
 *
 * @param since since when the federation has run applications
 */
public record ValueHistory(PastValues values, Instant since) {
    /** Returns a history in which no value has changed. */
    public static ValueHistory constantSince(Instant since) {
        return new ValueHistory((cluster, metric) -> Collections.emptyNavigableMap(), since);
    }
}

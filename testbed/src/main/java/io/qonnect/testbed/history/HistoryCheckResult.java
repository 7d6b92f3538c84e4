package io.qonnect.testbed.history;

import io.qonnect.testbed.history.Violation.Impact;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of checking a history.
 *
 * @param violations all violated guarantees
 * @param counts how many items were checked and how often rare code paths were taken, by counter name
 */
public record HistoryCheckResult(List<Violation> violations, Map<String, Long> counts) {
    public HistoryCheckResult {
        violations = List.copyOf(violations);
        counts = Collections.unmodifiableMap(new TreeMap<>(counts));
    }

    /** Returns the number of acknowledged specs that were lost. */
    public long specsLost() {
        return of(Impact.SpecLost);
    }

    /** Returns how often an agent deleted an object that it had not written, or that no command told it to remove. */
    public long wrongDeletes() {
        return of(Impact.WrongDelete);
    }

    /** Returns how often QONNECT acted on an outdated or invalid record, such as a decision of a fenced leader. */
    public long staleEffects() {
        return of(Impact.StaleEffect);
    }

    private long of(Impact impact) {
        return violations.stream().filter(v -> v.harm() == impact).count();
    }
}

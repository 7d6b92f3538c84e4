package io.qonnect.testbed.history;

import io.qonnect.testbed.history.Violation.Impact;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects violations and counts from the checks. */
final class ViolationCollector {
    private final List<Violation> violations = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();

    void add(CheckedGuarantee clause, Impact impact, Object subject, String sentence, Object... facts) {
        violations.add(new Violation(
                clause,
                impact,
                subject.toString(),
                sentence,
                Arrays.stream(facts).map(String::valueOf).toList()));
    }

    void count(String what, long by) {
        counts.merge(what, by, Long::sum);
    }

    HistoryCheckResult verdict() {
        return new HistoryCheckResult(violations, counts);
    }
}

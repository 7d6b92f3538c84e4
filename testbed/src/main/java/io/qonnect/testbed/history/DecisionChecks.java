package io.qonnect.testbed.history;

import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.history.EffectiveDecisionLog.Entry;
import io.qonnect.testbed.history.ReferenceLogReducer.RecordStatus;
import io.qonnect.testbed.history.Violation.Impact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that the {@code decisions} topic shows only one leader deciding at a time ({@link CheckedGuarantee#C4}). */
final class DecisionChecks {
    private final IndexedHistory history;
    private final ViolationCollector violations;

    private DecisionChecks(IndexedHistory history, ViolationCollector violations) {
        this.history = history;
        this.violations = violations;
    }

    static void check(IndexedHistory history, ViolationCollector violations) {
        DecisionChecks checks = new DecisionChecks(history, violations);
        checks.count();
        checks.terms();
    }

    private void count() {
        for (Entry entry : history.log().entries()) {
            boolean barrier = entry.decision().application() == null;
            String what = entry.standing() == RecordStatus.Effective
                    ? barrier ? "effective barriers" : "effective decisions"
                    : "records never effective: " + entry.standing();
            violations.count(what, 1);
        }
        violations.count("records never effective: Unreadable", history.log().unreadable());
        violations.count(
                "terms",
                history.log().effective().stream()
                        .map(e -> e.decision().epoch())
                        .distinct()
                        .count());
    }

    /**
     * Checks the records of each term, the period in which one elected leader decides. Records that readers of the
     * topic would ignore are checked too.
     *
     * <ul>
     *   <li>All records of a term have the same epoch and leader.
     *   <li>A term begins with its opening record, and its sequence numbers have no gaps.
     *   <li>Records with the same sequence number are identical.
     *   <li>A leader decides nothing if another leader has claimed its epoch first.
     * </ul>
     */
    private void terms() {
        Map<String, Decision> ofTerm = new HashMap<>();
        Map<String, Entry> bySeq = new HashMap<>();
        Set<String> gone = new HashSet<>();
        for (Entry entry : history.log().entries()) {
            Decision d = entry.decision();
            Decision first = ofTerm.putIfAbsent(d.term(), d);
            if (first != null && (first.epoch() != d.epoch() || !first.lead().equals(d.lead()))) {
                term(
                        entry,
                        "one term has two epochs or two leads",
                        first.stamp().text(),
                        first.lead());
            }
            Entry same = bySeq.putIfAbsent(d.term() + "/" + d.seq(), entry);
            if (same != null && !same.record().hash().equals(entry.record().hash())) {
                term(
                        entry,
                        "two records of one term and seq differ",
                        same.record().place());
            }
            if (gone.contains(d.term()) && d.application() != null) {
                term(entry, "a lead decided whose barrier was not the first of its epoch", d.lead());
            }
            if (entry.standing() == RecordStatus.Foreign && d.application() == null) {
                gone.add(d.term());
            }
            if (entry.standing() == RecordStatus.Gap) {
                term(entry, "a record comes before its barrier, or one before it in its term is missing", d.lead());
            }
        }
    }

    private void term(Entry entry, String sentence, Object... what) {
        violations.add(
                CheckedGuarantee.C4,
                Impact.Other,
                entry.decision().stamp().text() + " of term " + entry.decision().term(),
                sentence,
                entry.record().place(),
                List.of(what));
    }
}

package io.qonnect.planner.trimming;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** A decision log written by consecutive leads, kept in both its complete and its trimmed form. */
final class TrimLog {
    private static final String SYSTEM = "qonnect";

    final List<Decision> all = new ArrayList<>();
    final DecisionLogReducer fold = new DecisionLogReducer();
    DecisionLogTrimPlanner trimming;
    int start;

    /** Size of each record in bytes. */
    int bytes = 1;

    private final TrimLimits limits;
    private final Deque<AppKey> onTheWay = new ArrayDeque<>();
    private long epoch = 4;
    private long seq;
    private long generation;

    TrimLog(TrimLimits limits) {
        this.limits = limits;
        trimming = new DecisionLogTrimPlanner(limits);
        term();
    }

    /** Starts another term with its barrier. */
    void term() {
        epoch++;
        seq = 0;
        trimming.startTerm();
        onTheWay.clear();
        barrier();
    }

    /** Starts a replica that reads only what is left of the log. */
    void newReplica() {
        trimming = new DecisionLogTrimPlanner(limits);
        DecisionLogReducer read = new DecisionLogReducer();
        for (int offset = start; offset < all.size(); offset++) {
            feed(read, offset);
        }
        term();
    }

    void barrier() {
        append(Decision.barrier(new Stamp(epoch, seq), term(epoch), SYSTEM, Instant.EPOCH, "lead"));
    }

    void change(String app) {
        append(decision(AppKey.parse(app), epoch, false));
    }

    void end(String app) {
        append(decision(AppKey.parse(app), epoch, true));
    }

    /** Appends a late record of the previous term. */
    void stale(String app) {
        Decision late = decision(AppKey.parse(app), epoch - 1, false);
        all.add(late);
        feed(fold, all.size() - 1);
    }

    void refresh(AppKey app) {
        fold.decision(app)
                .ifPresent(d -> append(d.refreshed(new Stamp(epoch, seq), term(epoch), Instant.EPOCH, "lead")));
    }

    /**
     * Starts the barrier and the refreshes that the planner requests, but does not trim. The refreshes stay in flight
     * until {@link #arrive} appends them.
     */
    void ask() {
        if (trimming.barrierDue()) {
            barrier();
        }
        onTheWay.addAll(trimming.toRefresh());
    }

    /** Appends up to the given number of in-flight refreshes to the log. */
    void arrive(int most) {
        for (int i = 0; i < most && !onTheWay.isEmpty(); i++) {
            refresh(onTheWay.remove());
        }
    }

    /** Deletes records without the planner's knowledge, as Kafka's retention would. */
    void cut(int before) {
        start = before;
        assertThat(trimming.onStartOffset(start)).isFalse();
    }

    /** Deletes the records that the planner released. */
    void drop(long before) {
        start = (int) before;
        assertThat(trimming.onStartOffset(start)).isTrue();
    }

    /** Returns the state that results from the records that are left after trimming. */
    DecisionLogReducer left() {
        DecisionLogReducer left = new DecisionLogReducer();
        for (int offset = start; offset < all.size(); offset++) {
            left.accept(offset, all.get(offset));
        }
        return left;
    }

    int length() {
        return all.size() - start;
    }

    private void append(Decision decision) {
        seq++;
        all.add(decision);
        assertThat(feed(fold, all.size() - 1)).isEqualTo(Verdict.Effective);
    }

    private Verdict feed(DecisionLogReducer reader, int offset) {
        Verdict verdict = reader.accept(offset, all.get(offset));
        if (verdict == Verdict.Effective) {
            trimming.onDecisionRead(offset, all.get(offset), bytes);
        }
        return verdict;
    }

    private Decision decision(AppKey app, long of, boolean deleted) {
        return Decision.change(new Stamp(of, seq), term(of), SYSTEM, Instant.EPOCH, "lead")
                .application(app)
                .generation(++generation)
                .deleted(deleted)
                .trigger(new DecisionTrigger("WishChanged", "new wish"))
                .cited(new DecisionInputs(generation, 1, Map.of()))
                .build();
    }

    private static String term(long epoch) {
        return "term-" + epoch;
    }
}

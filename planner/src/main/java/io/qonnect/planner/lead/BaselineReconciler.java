package io.qonnect.planner.lead;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import io.qonnect.planner.liveness.DeadlineQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the topic {@code baselines} in line with the effective decisions. A write is repeated, ever less often, until
 * it is read back. The same comparison serves a new lead, and repairs a former lead's late write.
 */
final class BaselineReconciler {
    private static final long FIRST_WAIT = Duration.ofSeconds(2).toNanos();
    private static final long LONGEST_WAIT = Duration.ofMinutes(1).toNanos();

    /** The attempt at which operators are warned, 14 s after the first one. */
    private static final int WARNED_ATTEMPT = 4;

    private final ApplicationStore applications;
    private final DecisionLogReducer log;
    private final DecisionEventFactory decisionEvents;
    private final TreeSet<AppKey> dirty = new TreeSet<>();
    private final Map<AppKey, Attempt> unread = new HashMap<>();
    private final DeadlineQueue<AppKey> retries = new DeadlineQueue<>();

    /** A write that was not read back yet, with its number from 1 and the time for which it is awaited. */
    private record Attempt(LeadEffect.WriteBaseline write, int number, long awaitedFor, long retryAt) {}

    BaselineReconciler(ApplicationStore applications, DecisionLogReducer log, DecisionEventFactory decisionEvents) {
        this.applications = applications;
        this.log = log;
        this.decisionEvents = decisionEvents;
    }

    void onWish(AppState state, Wish wish) {
        state.rolloutWishes.onWish(wish);
        check(state);
    }

    void onStored(AppState state, @Nullable Wish baseline) {
        state.rolloutWishes.onStored(baseline);
        unread.remove(state.key);
        dirty.add(state.key);
    }

    void onEffective(AppState state, Decision decision) {
        state.rolloutWishes.onDecision(decision);
        check(state);
    }

    private void check(AppState state) {
        if (state.rolloutWishes.baselineAfter(effective(state.key)) != null) {
            dirty.add(state.key);
        }
    }

    /** Treats the writes of an earlier term as failed. */
    void startTerm() {
        dirty.addAll(unread.keySet());
        unread.clear();
    }

    /** Returns the writes that are due, and warnings of those that keep failing. Only the lead may call this method. */
    List<LeadEffect> next(InputArrival arrival) {
        List<LeadEffect> effects = new ArrayList<>();
        dirty.addAll(retries.takeDue(arrival.nanos()));
        for (AppKey key : dirty) {
            LeadEffect.WriteBaseline write = difference(key);
            if (write == null) {
                unread.remove(key);
            } else {
                attempt(write, arrival, effects);
            }
        }
        dirty.clear();
        return effects;
    }

    private void attempt(LeadEffect.WriteBaseline write, InputArrival arrival, List<LeadEffect> effects) {
        Attempt last = unread.get(write.application());
        int number = 1;
        long wait = FIRST_WAIT;
        if (last != null && last.write().equals(write)) {
            if (arrival.nanos() < last.retryAt()) {
                return;
            }
            number = last.number() + 1;
            wait = Math.min(2 * last.awaitedFor(), LONGEST_WAIT);
        }
        unread.put(write.application(), new Attempt(write, number, wait, arrival.nanos() + wait));
        retries.set(write.application(), arrival.nanos() + wait);
        effects.add(write);
        if (number == WARNED_ATTEMPT) {
            effects.add(warning(write, arrival.at()));
        }
    }

    /** Returns the write that the topic lacks; null = the topic is right, or the right wish is not known. */
    private LeadEffect.@Nullable WriteBaseline difference(AppKey key) {
        AppState state = applications.find(key);
        if (state == null) {
            return null;
        }
        Decision decision = effective(key);
        if (state.rolloutWishes.isStoredObsolete(state.wish, decision)) {
            return new LeadEffect.WriteBaseline(key, null);
        }
        Wish named = state.rolloutWishes.namedBy(decision);
        Wish stored = state.rolloutWishes.stored();
        return named == null || (stored != null && stored.generation() == named.generation() && !named.restates(stored))
                ? null
                : new LeadEffect.WriteBaseline(key, named);
    }

    private @Nullable Decision effective(AppKey key) {
        return log.decision(key).orElse(null);
    }

    private LeadEffect warning(LeadEffect.WriteBaseline write, Instant at) {
        String harm = write.baseline() == null
                ? "the baseline of " + write.application() + " is not deleted from "
                : "a roll-out of " + write.application()
                        + " may be unable to go back after the leads restart, because its baseline is not stored in ";
        return new LeadEffect.EmitEvent(
                decisionEvents.event(
                        at,
                        Severity.Warning,
                        EventReasons.BASELINE_NOT_STORED,
                        write.application(),
                        null,
                        null,
                        harm + Topics.BASELINES
                                + ". Check that this topic exists, and that the lead may read and write it: 'qonnect doctor' and 'qonnect acls' show how"));
    }
}

package io.qonnect.planner.lead;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectTransfers;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.score.RescoreRequest;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.Planner;
import io.qonnect.planner.copies.PlanningResult;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.CopyLimits;
import io.qonnect.planner.copies.input.OtherApplication;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import io.qonnect.planner.leadership.LeadershipStateMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the applications that are marked for planning, one after the other. Each application is planned repeatedly
 * until its plan no longer changes.
 */
final class PlanningLoop {
    /**
     * Maximum number of unacknowledged records. Further decisions are postponed for two reasons: a postponed decision
     * can use newer inputs, and a long producer queue would exceed the delivery timeout.
     */
    private static final int MAX_IN_FLIGHT = 256;

    /**
     * Maximum number of consecutive decisions for one application. Exceeding this limit indicates a bug that would loop
     * forever.
     */
    private static final int MAX_STEPS = 16;

    private final LeadCoreSettings settings;
    private final ClusterStore clusters;
    private final ApplicationStore applications;
    private final DecisionEventFactory decisionEvents;
    private final MoveLimiter moveLimiter;
    private final CopyLimits limits;
    private final TreeSet<Integer> caughtUp = new TreeSet<>();
    private long notBefore;

    PlanningLoop(
            LeadCoreSettings settings,
            ClusterStore clusters,
            ApplicationStore applications,
            DecisionEventFactory decisionEvents) {
        this.settings = settings;
        this.clusters = clusters;
        this.applications = applications;
        this.decisionEvents = decisionEvents;
        moveLimiter = clusters.moveLimiter();
        limits = settings.copies();
    }

    void startTerm(long nanos) {
        caughtUp.clear();
        restart(nanos);
        applications.markAllDirty();
    }

    /**
     * Restarts the deadlines of all copies after this process was paused. Applications are not marked for planning,
     * because planning all of them could take long enough to count as another pause. A wake-up that is already
     * scheduled merely fires too early and is then scheduled again.
     */
    void restart(long nanos) {
        notBefore = nanos;
    }

    void markCaughtUp(int partition) {
        caughtUp.add(partition);
        applications.markAllDirty();
    }

    /** Sets the newest decision of an application and updates reservations and move limits. */
    void decide(AppState state, @Nullable Decision decision, InputArrival arrival) {
        ReservationUpdater.follow(clusters.ledger(), state, decision).forEach(applications::markWaitingDirty);
        clusters.dataSenders().follow(state.key, decision).forEach(applications::markWaitingDirty);
        clusters.bookedRuns().follow(state, decision);
        applications.decide(state, decision, arrival);
        countIncoming(state);
    }

    private void countIncoming(AppState state) {
        moveLimiter.update(state.key, IncomingCopyCounter.of(state.decision, state.failures, clusters));
    }

    /**
     * Removes the reports of the copies that a decision dropped, once that decision is effective. Removing the reports
     * earlier would be wrong: if the append fails, the lead must still know that the copy is gone.
     */
    void onEffective(@Nullable Decision before, Decision decision) {
        AppKey key = decision.application();
        if (before == null || key == null) {
            return;
        }
        for (Copy copy : before.copies()) {
            if (decision.copy(copy.component(), copy.cluster()) == null) {
                clusters.forget(copy.cluster(), key.component(copy.component()), decision.stamp());
            }
        }
    }

    List<LeadEffect> decide(InputArrival arrival, LeadershipStateMachine leadership, Map<Long, AppKey> unconfirmed) {
        List<LeadEffect> effects = new ArrayList<>();
        applications.queue().startPass();
        int left = applications.queue().size();
        for (; left > 0 && leadership.inFlight() < MAX_IN_FLIGHT; left--) {
            planApplication(applications.queue().take(), arrival, leadership, unconfirmed, effects);
        }
        applications.queue().endPass(left > 0);
        // the remaining applications are planned once an append is acknowledged
        while (leadership.inFlight() < MAX_IN_FLIGHT) {
            AppKey key = moveLimiter.takeNext();
            if (key == null) {
                break;
            }
            planApplication(key, arrival, leadership, unconfirmed, effects);
        }
        return effects;
    }

    private void planApplication(
            AppKey key,
            InputArrival arrival,
            LeadershipStateMachine leadership,
            Map<Long, AppKey> unconfirmed,
            List<LeadEffect> effects) {
        AppState state = applications.find(key);
        if (state == null || state.wish == null) {
            return;
        }
        if (!caughtUp.contains(state.partition)) {
            applications.touch(key);
            return;
        }
        planUntilStable(arrival, state, leadership, unconfirmed, effects);
    }

    /**
     * Marks the applications that a changed cluster registration may affect for planning. Also recounts their moves,
     * because moves out of a draining cluster have their own limit.
     */
    void onRegistration(String cluster) {
        for (AppKey key : applications.on(cluster)) {
            AppState state = applications.find(key);
            if (state != null) {
                countIncoming(state);
            }
        }
        applications.markDirtyOn(cluster);
        applications.markWaitingDirty(cluster);
        applications.markWaitingDirty(AwaitedChange.NETWORK_PATHS);
    }

    private void planUntilStable(
            InputArrival arrival,
            AppState state,
            LeadershipStateMachine leadership,
            Map<Long, AppKey> unconfirmed,
            List<LeadEffect> effects) {
        state.timestamps.restart(notBefore);
        countIncoming(state);
        for (int step = 0; step < MAX_STEPS; step++) {
            OptionalLong measuring = FirstLatencyMeasurementGate.awaitedUntil(state, clusters);
            PlanningResult plan =
                    plan(state, measuring.isPresent() ? null : state.sheet, leadership.next(), arrival.at());
            reportFailures(arrival, state, plan, effects);
            requestRescore(state, plan, effects);
            plan.silences().stream()
                    .filter(c -> clusters.silences().tryRequestRead(c, arrival.nanos()))
                    .forEach(c -> effects.add(new LeadEffect.ReadReports(c, arrival.nanos())));
            applications.wakeAt(state.key, Math.min(plan.wakeAt(), measuring.orElse(Long.MAX_VALUE)));
            applications.setWaitsFor(
                    state, measuring.isPresent() ? Set.of(AwaitedChange.ROUND_TRIP_TIMES) : plan.waitsFor());
            moveLimiter.setWaiting(state.key, plan.awaitedPermits());
            PlanningResult.Change change = plan.change();
            if (change == null) {
                Decision last = state.decision;
                state.sheet = ScoreSheetCompactor.compact(state.sheet, last == null ? List.of() : last.copies());
                return;
            }
            Decision decision = decision(arrival, state, leadership, change);
            int tooLarge = DecisionSizeCheck.sizeIfTooLarge(decision);
            if (tooLarge > 0) {
                reportTooLarge(arrival, state, tooLarge, effects);
                return;
            }

            Decision old = state.decision;
            effects.add(new LeadEffect.Append(decision, state.trace));
            recordAppend(arrival, state, leadership, unconfirmed, decision);
            decisionEvents
                    .eventsBetween(
                            old,
                            decision,
                            copy -> clusters.reported(copy.cluster(), state.key.component(copy.component())))
                    .forEach(e -> effects.add(new LeadEffect.EmitEvent(e)));
        }
        effects.add(new LeadEffect.EmitEvent(decisionEvents.event(
                arrival.at(),
                Severity.Warning,
                EventReasons.DECISIONS_DO_NOT_REST,
                state.key,
                null,
                null,
                state.key + " was decided for " + MAX_STEPS
                        + " times in a row; it is looked at again with the next input")));
    }

    /**
     * Reports that an application's decision would be too large, and leaves the application unchanged. The application
     * is planned again with the next input that concerns it.
     */
    private void reportTooLarge(InputArrival arrival, AppState state, int bytes, List<LeadEffect> effects) {
        applications.wakeAt(state.key, Long.MAX_VALUE);
        long generation = state.wish == null ? 0 : state.wish.generation();
        if (state.tooLargeGeneration != generation) {
            state.tooLargeGeneration = generation;
            effects.add(new LeadEffect.EmitEvent(decisionEvents.event(
                    arrival.at(),
                    Severity.Warning,
                    EventReasons.DECISION_TOO_LARGE,
                    state.key,
                    null,
                    null,
                    "the decision on " + state.key + " would have " + bytes + " bytes, at most "
                            + DecisionSizeCheck.MAX_BYTES
                            + " are taken; it is left as it is. Make several applications of it")));
        }
    }

    /**
     * Returns an action that appends an application's newest decision again, so that the older record can be trimmed
     * from the log; empty = the application has no decision.
     */
    Optional<LeadEffect> refresh(
            AppKey key, InputArrival arrival, LeadershipStateMachine leadership, Map<Long, AppKey> unconfirmed) {
        AppState state = applications.find(key);
        Decision newest = state == null ? null : state.decision;
        if (state == null || newest == null) {
            return Optional.empty();
        }
        Decision refreshed = newest.refreshed(leadership.next(), leadership.term(), arrival.at(), settings.name());
        recordAppend(arrival, state, leadership, unconfirmed, refreshed);
        return Optional.of(new LeadEffect.Append(refreshed, null));
    }

    private void recordAppend(
            InputArrival arrival,
            AppState state,
            LeadershipStateMachine leadership,
            Map<Long, AppKey> unconfirmed,
            Decision decision) {
        unconfirmed.put(decision.seq(), state.key);
        leadership.onAppended(arrival.nanos());
        decide(state, decision.isLast() ? null : decision, arrival);
    }

    private PlanningResult plan(AppState state, @Nullable ScoreSheet sheet, Stamp stamp, Instant at) {
        if (state.wish == null) {
            throw new IllegalStateException(state.key + " has no wish");
        }
        return Planner.plan(
                new PlanningInput(
                        state.wish,
                        state.baseline(),
                        state.claims,
                        state.sealed,
                        state.pods,
                        state.decision,
                        sheet,
                        state.failures,
                        state.omittedClusters,
                        Set.copyOf(state.strays),
                        state.resumeOrders.isOrderedFor(state.decision),
                        state.rolloutOrders.steering(state.decision, state.wish),
                        state.pauseOrders.wanted(state.decision),
                        others(state.wish),
                        state.timestamps,
                        state.readings,
                        state.traffic.advance(state.wish, state.decision, clusters.nanos()),
                        at,
                        clusters,
                        limits),
                stamp);
    }

    /** Returns the applications with which an application exchanges objects. */
    private Map<String, OtherApplication> others(Wish wish) {
        ObjectTransfers transfers = wish.transfersOrNone();
        Map<String, OtherApplication> others = new TreeMap<>();
        Stream.concat(transfers.from().values().stream(), transfers.to().values().stream())
                .distinct()
                .forEach(name -> {
                    AppState other = applications.findOrRestore(
                            new AppKey(wish.application().namespace(), name), clusters.nanos());
                    if (other != null) {
                        others.put(name, new OtherApplication(other.wish, other.decision));
                    }
                });
        return others;
    }

    private Decision decision(
            InputArrival arrival, AppState state, LeadershipStateMachine leadership, PlanningResult.Change change) {
        Stamp stamp = leadership.next();
        return change.content()
                .writeTo(Decision.change(stamp, leadership.term(), settings.systemId(), arrival.at(), settings.name()))
                .application(state.key)
                .trigger(change.trigger())
                .cited(change.cited())
                .moves(LastMoveTracker.next(
                        state.decision,
                        change.content(),
                        change.moveCauses(),
                        stamp.epoch(),
                        arrival.at(),
                        slot -> Duration.ofNanos(arrival.nanos() - state.timestamps.placedSince(slot))))
                .outages(OutageTracker.next(
                        state.decision,
                        change.content(),
                        wantedComponents(state),
                        arrival.at(),
                        cluster -> clusters.lostSince(cluster, arrival.at()),
                        (component, cluster) -> clusters.readySince(cluster, state.key.component(component))))
                .build();
    }

    private static List<String> wantedComponents(AppState state) {
        return Optional.ofNullable(state.wish).flatMap(Wish::wanted).stream()
                .flatMap(spec -> spec.components().stream())
                .map(ComponentSpec::name)
                .toList();
    }

    private void reportFailures(InputArrival arrival, AppState state, PlanningResult plan, List<LeadEffect> effects) {
        plan.failures()
                .forEach((component, byCluster) -> byCluster.forEach((cluster, failure) -> {
                    if (!isFailureReported(state, component, cluster)) {
                        effects.add(new LeadEffect.EmitEvent(decisionEvents.event(
                                arrival.at(),
                                Severity.Warning,
                                EventReasons.COPY_FAILED,
                                state.key,
                                component,
                                cluster,
                                failure.message())));
                    }
                }));
        if (!plan.failures().equals(state.failures)) {
            state.failures = plan.failures();
            countIncoming(state);
        }
    }

    /** Whether this lead or an earlier one already reported that the component failed on the cluster. */
    private static boolean isFailureReported(AppState state, String component, String cluster) {
        Decision last = state.decision;
        return state.failures.getOrDefault(component, Map.of()).containsKey(cluster)
                || (last != null
                        && last.failures().getOrDefault(component, Map.of()).containsKey(cluster));
    }

    /**
     * Asks for a new {@link ScoreSheet} without the clusters that are full, so that it lists other candidates. The
     * request is repeated only if the sheet or the full clusters have changed. Each request names all full clusters,
     * because it replaces the previous request.
     */
    private void requestRescore(AppState state, PlanningResult plan, List<LeadEffect> effects) {
        if (plan.full().isEmpty() || state.sheet == null || state.wish == null) {
            return;
        }
        String sheet = state.sheet.generation() + "/" + state.sheet.profileOffset();
        Map<String, Set<String>> full = new TreeMap<>(state.omittedClusters);
        full.putAll(plan.full());
        if (!sheet.equals(state.rescoredSheet) || !full.equals(state.omittedClusters)) {
            state.rescoredSheet = sheet;
            state.omittedClusters = full;
            Map<String, List<String>> names = new TreeMap<>();
            full.forEach((component, clusters) -> names.put(component, List.copyOf(clusters)));
            effects.add(new LeadEffect.RequestRescore(new RescoreRequest(state.key, state.wish.generation(), names)));
        }
    }
}

package io.qonnect.planner.lead;

import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.reading.TrafficMetric;
import io.qonnect.planner.copies.input.ComponentPods;
import io.qonnect.planner.copies.input.SealedComponents;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import io.qonnect.planner.lead.events.LivenessEventFactory;
import io.qonnect.planner.leadership.LeadershipStateMachine;
import io.qonnect.planner.leadership.LeadershipStateMachine.Phase;
import io.qonnect.planner.leadership.SiblingGate;
import io.qonnect.planner.leadership.TermEnd;
import io.qonnect.planner.liveness.ClusterLivenessTracker;
import io.qonnect.planner.liveness.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The leader's logic without I/O: applies every input, and decides while its term allows. Every replica runs one
 * instance and feeds it all inputs. Uses no clock, thread, randomness or I/O. Not thread safe: called by a single loop.
 *
 * <p>A decision of this term counts locally as soon as it is appended, and becomes effective once it is read back from
 * the log. When the term ends, decisions that were not read back are dropped.
 */
public final class LeadCore {
    private final LeadCoreSettings settings;
    private final DecisionLogReducer reducer = new DecisionLogReducer();
    private final LeadershipStateMachine leadership;
    private final SiblingGate siblings;
    private final ClusterStore clusters;
    private final ApplicationStore applications = new ApplicationStore();
    private final PlanningLoop planningLoop;
    private final DecisionEventFactory decisionEvents;
    private final LogTrimmer logTrimmer;
    private final BaselineReconciler baselines;
    private final ClusterInputHandler clusterInputs;

    /** The application of each decision that this replica has appended and not yet read back, by sequence number. */
    private final TreeMap<Long, AppKey> unconfirmed = new TreeMap<>();

    private List<LeadEffect> effects = new ArrayList<>();
    private long lastDrained = Long.MIN_VALUE;

    public LeadCore(LeadCoreSettings settings) {
        this.settings = settings;
        leadership = new LeadershipStateMachine(settings.term(), settings.systemId());
        ClusterLivenessTracker liveness = new ClusterLivenessTracker(settings.liveness(), applications::isOnlySite);
        siblings = new SiblingGate(settings.siblingDelay());
        clusters = new ClusterStore(liveness, settings.movesAtOnce(), siblings, applications::podsOf);
        decisionEvents = new DecisionEventFactory(settings.name());
        planningLoop = new PlanningLoop(settings, clusters, applications, decisionEvents);
        clusterInputs = new ClusterInputHandler(settings, clusters, applications, planningLoop, decisionEvents);
        baselines = new BaselineReconciler(applications, reducer, decisionEvents);
        logTrimmer = new LogTrimmer(settings, reducer.spreadRecords(), planningLoop, decisionEvents);
    }

    /**
     * Applies one input, and decides when the input is {@link LeadInput.EndOfBatch}. Returns the actions to carry out,
     * in order.
     */
    public List<LeadEffect> handle(InputArrival arrival, LeadInput input) {
        effects = new ArrayList<>();
        clusters.advanceTo(arrival.nanos());
        if (!applyRecord(arrival, input)) {
            handleTermInput(arrival, input);
        }
        return effects;
    }

    private boolean applyRecord(InputArrival arrival, LeadInput input) {
        switch (input) {
            case LeadInput.WishRead read -> onWish(arrival, read);
            case LeadInput.BaselineRead read -> onBaseline(arrival, read);
            case LeadInput.KeysRead read -> {
                clusters.setKeys(read.keyIds());
                applications.markAllDirty();
            }
            case LeadInput.SheetRead read -> onSheet(arrival, read);
            case LeadInput.RegistrationRead read -> emit(clusterInputs.registration(arrival.at(), read));
            case LeadInput.RegistrationRefused refused -> emit(clusterInputs.refused(arrival.at(), refused));
            case LeadInput.ProfileRead read -> clusterInputs.onProfile(read);
            case LeadInput.ReportRead read -> emit(clusterInputs.report(arrival, read));
            case LeadInput.ReportForgotten read -> clusterInputs.onForgotten(read);
            case LeadInput.LinksForgotten read -> clusterInputs.onForgotten(read);
            case LeadInput.ResumeRequested read -> resume(arrival, read);
            case LeadInput.PauseRequested read -> pause(arrival, read);
            case LeadInput.RolloutSteered read -> steer(arrival, read);
            case LeadInput.ServiceLevelRead read -> onReading(arrival, read.reading());
            default -> {
                return false;
            }
        }
        return true;
    }

    private void handleTermInput(InputArrival arrival, LeadInput input) {
        if (input instanceof LeadInput.DecisionRead read) {
            onDecision(arrival, read);
        } else if (input instanceof LeadInput.DecisionUnreadable read) {
            reducer.acceptUnreadable(read.offset());
        } else if (input instanceof LeadInput.TermGranted granted) {
            onTermGranted(arrival, granted);
        } else if (input instanceof LeadInput.LeaseRenewed renewed) {
            leadership.onRenewed(renewed.mayActUntilNanos());
        } else if (input instanceof LeadInput.LeaseLost lost) {
            end(arrival, new TermEnd(TermEnd.Reason.LeaseLost, lost.why()));
        } else if (input instanceof LeadInput.AppendAcked acked) {
            leadership.onAcked(acked.stamp(), arrival.nanos());
        } else if (input instanceof LeadInput.AppendFailed failed) {
            if (failed.stamp().epoch() == leadership.epoch()) {
                end(arrival, new TermEnd(TermEnd.Reason.AppendFailed, failed.why()));
            }
        } else if (input instanceof LeadInput.LogEnd log) {
            endIf(arrival, leadership.logEnd(log.endOffset(), log.foldedWhenAsked(), arrival.nanos()));
        } else if (input instanceof LeadInput.LogStart log) {
            effects.addAll(logTrimmer.onLogStart(arrival.at(), log.offset()));
        } else if (input instanceof LeadInput.TrimFailed failure) {
            logTrimmer.failed(arrival.at(), failure.why()).ifPresent(effects::add);
        } else if (input instanceof LeadInput.SharedCaughtUp) {
            leadership.onCaughtUp();
            begin(arrival);
        } else if (input instanceof LeadInput.PartitionCaughtUp caught) {
            planningLoop.markCaughtUp(caught.partition());
        } else if (input instanceof LeadInput.ReportsCaughtUp caught) {
            clusterInputs.onCaughtUp(caught.cluster());
        } else if (input instanceof LeadInput.ReportsReadTo read) {
            clusterInputs.readTo(read);
        } else if (input instanceof LeadInput.EndOfBatch) {
            onEndOfBatch(arrival);
        }
    }

    private void onWish(InputArrival arrival, LeadInput.WishRead read) {
        AppState state = applications.state(read.wish().application(), arrival.nanos());
        state.partition = read.partition();
        state.wishReadAt = arrival.nanos();
        baselines.onWish(state, read.wish());
        if (state.wish == null) {
            clusterInputs.findStrays(read.wish(), arrival.nanos());
        }
        if (state.wish == null || state.wish.generation() < read.wish().generation()) {
            state.failures = Map.of();
            state.omittedClusters = Map.of();
            setWish(state, read.wish(), arrival);
        } else if (read.wish().restates(state.wish)) {
            setWish(state, read.wish(), arrival);
        }
    }

    private void setWish(AppState state, Wish wish, InputArrival arrival) {
        state.wish = wish;
        state.claims = wish.wanted().map(ClaimUsage::new).orElse(null);
        state.sealed = SealedComponents.of(wish);
        applications.setPods(state, ComponentPods.of(wish));
        ReservationUpdater.followWish(clusters.ledger(), state).forEach(applications::markWaitingDirty);
        touch(state, arrival);
    }

    private void onBaseline(InputArrival arrival, LeadInput.BaselineRead read) {
        if (read.baseline() != null || applications.find(read.application()) != null) {
            AppState state = applications.state(read.application(), arrival.nanos());
            baselines.onStored(state, read.baseline());
            touch(state, arrival);
        }
    }

    private void onSheet(InputArrival arrival, LeadInput.SheetRead read) {
        AppState state = applications.state(read.sheet().application(), arrival.nanos());
        if (state.sheet == null || !read.sheet().isOlderThan(state.sheet)) {
            state.sheet = read.sheet();
            touch(state, arrival);
        }
    }

    private void onReading(InputArrival arrival, ServiceReading reading) {
        AppState state = applications.find(reading.component().application());
        if (leadership.phase() != Phase.Leading || state == null || state.wish == null || state.decision == null) {
            return;
        }
        boolean changed = TrafficMetric.of(reading.metric()).isPresent()
                ? state.traffic.add(reading, state.wish, state.decision, arrival.nanos())
                : state.readings.add(reading, state.wish, state.decision, arrival.nanos());
        if (changed) {
            touch(state, arrival);
        }
    }

    private void resume(InputArrival arrival, LeadInput.ResumeRequested read) {
        AppKey key = read.application();
        if (key == null) {
            if (clusters.liveness().massFailure().isPresent()) {
                emit(decisionEvents.resumed(arrival.at(), null, read.author()));
            }
            emit(clusterInputs.resume(arrival));
            return;
        }
        AppState state = applications.state(key, arrival.nanos());
        Stamp seen = read.seen();
        if (seen == null) {
            return;
        }
        state.resumeOrders.onOrder(seen);
        if (state.decision != null && state.decision.stamp().equals(seen)) {
            state.failures = Map.of();
            emit(decisionEvents.resumed(arrival.at(), key, read.author()));
            touch(state, arrival);
        }
    }

    private void pause(InputArrival arrival, LeadInput.PauseRequested order) {
        AppState state = applications.state(order.application(), arrival.nanos());
        state.pauseOrders.onOrder(order);
        touch(state, arrival);
    }

    private void steer(InputArrival arrival, LeadInput.RolloutSteered read) {
        AppState state = applications.state(read.application(), arrival.nanos());
        if (state.rolloutOrders.onOrder(read.order())) {
            emit(List.of(decisionEvents.steered(arrival.at(), read.order(), read.author())));
            touch(state, arrival);
        }
    }

    private void touch(AppState state, InputArrival arrival) {
        applications.touch(state.key);
        state.recordCause(arrival);
    }

    /** Emits events, but only while this replica leads. */
    private void emit(List<Event> events) {
        if (leadership.phase() == Phase.Leading) {
            events.forEach(event -> effects.add(new LeadEffect.EmitEvent(event)));
        }
    }

    private void onDecision(InputArrival arrival, LeadInput.DecisionRead read) {
        Decision decision = read.decision();
        AppKey key = decision.application();
        Decision before = key == null ? null : reducer.decision(key).orElse(null);
        Verdict verdict = reducer.accept(read.offset(), decision);
        siblings.onRecord(read.offset(), read.ofEarlierRelease());
        if (verdict == Verdict.Effective) {
            siblings.onEffective(decision, reducer.spreadRecords(), arrival.nanos());
            logTrimmer.onFolded(read);
            planningLoop.onEffective(before, decision);
            if (key != null) {
                baselines.onEffective(applications.state(key, arrival.nanos()), decision);
            }
        }
        boolean own = leadership.phase() != Phase.Follower
                && decision.epoch() == leadership.epoch()
                && decision.term().equals(leadership.term());
        if (own && verdict == Verdict.Effective) {
            unconfirmed.remove(decision.seq());
        } else if (verdict == Verdict.Effective && key != null) {
            adopt(key, arrival);
            emit(clusterInputs.decided(arrival.at(), before, decision));
        }
        endIf(arrival, leadership.onDecisionRead(decision, verdict));
        begin(arrival);
    }

    /** Resets an application to its last valid decision read from the log, and marks it for planning. */
    private void adopt(AppKey key, InputArrival arrival) {
        planningLoop.decide(
                applications.state(key, arrival.nanos()), reducer.decision(key).orElse(null), arrival);
        applications.touch(key);
    }

    private void onTermGranted(InputArrival arrival, LeadInput.TermGranted granted) {
        Optional<TermEnd> refused = leadership.granted(granted.epoch(), granted.termId(), reducer, arrival.nanos());
        if (refused.isPresent()) {
            end(arrival, refused.get());
            return;
        }
        clusters.startTerm();
        applications.forgetReadings();
        planningLoop.startTerm(arrival.nanos());
        logTrimmer.startTerm();
        baselines.startTerm();
        appendBarrier(arrival);
    }

    private void appendBarrier(InputArrival arrival) {
        Decision barrier = Decision.barrier(
                leadership.next(), leadership.term(), settings.systemId(), arrival.at(), settings.name());
        leadership.onAppended(arrival.nanos());
        effects.add(new LeadEffect.Append(barrier, null));
    }

    private void begin(InputArrival arrival) {
        if (leadership.tryStartLeading()) {
            clusters.awaitReports(arrival.nanos() + settings.liveness().lostAfter());
            applications.markAllDirty();
            effects.add(new LeadEffect.EmitEvent(decisionEvents.event(
                    arrival.at(),
                    Severity.Normal,
                    EventReasons.LEADER_CHANGED,
                    null,
                    null,
                    null,
                    settings.name() + " leads, epoch " + leadership.epoch())));
            emit(clusterInputs.revocations(arrival.at()));
            // the previous lead may have died before it reported that a mass failure blocks failovers
            clusters.liveness()
                    .massFailure()
                    .ifPresent(stop -> effects.add(
                            new LeadEffect.EmitEvent(LivenessEventFactory.of(decisionEvents, arrival.at(), stop))));
        }
    }

    private void endIf(InputArrival arrival, Optional<TermEnd> end) {
        end.ifPresent(e -> end(arrival, e));
    }

    private void end(InputArrival arrival, TermEnd end) {
        boolean inTerm = leadership.phase() != Phase.Follower;
        boolean floor = end.reason() == TermEnd.Reason.EpochFloor;
        boolean refused = floor || end.reason() == TermEnd.Reason.NewerLog;
        if (!inTerm && !refused) {
            return;
        }
        leadership.end();
        clusters.silences().clearPendingRequests();
        List<AppKey> dropped = new ArrayList<>(unconfirmed.values());
        unconfirmed.clear();
        dropped.forEach(key -> adopt(key, arrival));
        boolean shouldBackOff = refused
                || end.reason() == TermEnd.Reason.AppendFailed
                || end.reason() == TermEnd.Reason.LogSilent
                || end.reason() == TermEnd.Reason.LogBehind;
        effects.add(new LeadEffect.EndTerm(
                end.reason(), end.detail(), shouldBackOff ? settings.leaseTtl().toNanos() : 0));
        effects.add(new LeadEffect.EmitEvent(decisionEvents.event(
                arrival.at(),
                refused ? Severity.Warning : Severity.Normal,
                floor ? EventReasons.EPOCH_FLOOR : EventReasons.TERM_ENDED,
                null,
                null,
                null,
                settings.name() + " does not lead: " + end.detail())));
    }

    private void onEndOfBatch(InputArrival arrival) {
        long now = arrival.nanos();
        if (lastDrained != Long.MIN_VALUE
                && now - lastDrained > settings.liveness().lostAfter() / 2) {
            clusters.liveness().restart(now);
            planningLoop.restart(now);
        }
        lastDrained = now;
        emit(clusterInputs.advance(arrival));
        if (leadership.phase() == Phase.Follower || leadership.phase() == Phase.Leading) {
            // request reports only as follower or lead: while a term is starting, an answer would belong to the
            // previous term
            effects.addAll(clusterInputs.readRequests(now));
        }
        endIf(arrival, leadership.advance(now));
        applications.archive();
        applications.markDueDirty(now);
        if (leadership.mayDecide(now) && !clusters.mustAwaitReports(now)) {
            if (leadership.barrierDue(now) || logTrimmer.barrierDue()) {
                appendBarrier(arrival);
            }
            effects.addAll(baselines.next(arrival));
            effects.addAll(planningLoop.decide(arrival, leadership, unconfirmed));
            effects.addAll(logTrimmer.next(arrival, leadership, unconfirmed));
        }
        effects.add(new LeadEffect.WakeAt(nextWakeUp(now)));
    }

    /**
     * Returns the next wake-up time: early enough for every deadline, and often enough to notice that this process was
     * paused.
     */
    private long nextWakeUp(long now) {
        long next = now + settings.liveness().suspectedAfter() / 2;
        next = Math.min(next, clusters.liveness().next().orElse(Long.MAX_VALUE));
        next = Math.min(next, leadership.wakeAt());
        return Math.max(now + 1, Math.min(next, applications.nextDeadline()));
    }

    /**
     * Returns the state built from the {@code decisions} topic. Only the thread that calls {@link #handle} may read it.
     */
    public DecisionLogReducer decisionLog() {
        return reducer;
    }

    /**
     * Whether this replica may write to the command topics and the {@code placements} topic. It must hold a valid
     * lease, and must have read back its own first record in the decision log, which fences earlier leaders.
     */
    public boolean maySend(long nanos) {
        return leadership.maySend(nanos);
    }

    /** Returns a live view of applications and clusters. */
    public LeadView view() {
        return new LeadView(applications, clusters);
    }

    /** Returns the phase of the current leadership term. */
    public Phase phase() {
        return leadership.phase();
    }

    /** Returns the liveness of a cluster as seen by this replica. Other replicas may have received other heartbeats. */
    public ClusterState state(String cluster) {
        return clusters.state(cluster);
    }
}

package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionFold;
import io.qonnect.kb.decision.DecisionFold.Verdict;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.planner.lead.events.DecisionEvents;
import io.qonnect.planner.lead.events.LivenessEvents;
import io.qonnect.planner.leadership.Leadership;
import io.qonnect.planner.leadership.Leadership.Phase;
import io.qonnect.planner.leadership.TermEnd;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.liveness.Liveness;
import io.qonnect.planner.trimming.TrimPlanner;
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
    private final Settings settings;
    private final DecisionFold fold = new DecisionFold();
    private final Leadership leadership;
    private final ClusterStore clusters;
    private final ApplicationStore applications = new ApplicationStore();
    private final Decider decider;
    private final DecisionEvents decisionEvents;
    private final LogTrimmer logTrimmer;
    private final ClusterInputHandler clusterInputs;

    /** The application of each decision that this replica has appended and not yet read back, by sequence number. */
    private final TreeMap<Long, AppKey> unconfirmed = new TreeMap<>();

    private List<Effect> effects = new ArrayList<>();
    private long lastDrained = Long.MIN_VALUE;

    public LeadCore(Settings settings) {
        this.settings = settings;
        leadership = new Leadership(settings.term(), settings.systemId());
        Liveness liveness = new Liveness(settings.liveness());
        clusters = new ClusterStore(liveness, settings.movesAtOnce());
        decisionEvents = new DecisionEvents(settings.name());
        decider = new Decider(settings, clusters, applications, decisionEvents);
        clusterInputs = new ClusterInputHandler(settings, clusters, applications, decider, decisionEvents);
        logTrimmer = new LogTrimmer(new TrimPlanner(settings.trim()), decider, decisionEvents);
    }

    /**
     * Applies one input, and decides when the input is {@link Input.Drained}. Returns the actions to carry out, in
     * order.
     */
    public List<Effect> handle(InputArrival arrival, Input input) {
        effects = new ArrayList<>();
        clusters.at(arrival.nanos());
        if (!applyRecord(arrival, input)) {
            handleTermInput(arrival, input);
        }
        return effects;
    }

    private boolean applyRecord(InputArrival arrival, Input input) {
        if (input instanceof Input.WishRead read) {
            wish(arrival, read);
        } else if (input instanceof Input.SheetRead read) {
            sheet(arrival, read);
        } else if (input instanceof Input.RegistrationRead read) {
            emit(clusterInputs.registration(arrival.at(), read));
        } else if (input instanceof Input.RegistrationRefused refused) {
            emit(clusterInputs.refused(arrival.at(), refused));
        } else if (input instanceof Input.ProfileRead read) {
            clusterInputs.profile(read);
        } else if (input instanceof Input.ReportRead read) {
            emit(clusterInputs.report(arrival, read));
        } else if (input instanceof Input.ReportForgotten read) {
            clusterInputs.forgotten(read);
        } else if (input instanceof Input.LinksForgotten read) {
            clusterInputs.forgotten(read);
        } else if (input instanceof Input.ResumeRequested read) {
            resume(arrival, read);
        } else if (input instanceof Input.ServiceRead read) {
            reading(arrival, read.reading());
        } else {
            return false;
        }
        return true;
    }

    private void handleTermInput(InputArrival arrival, Input input) {
        if (input instanceof Input.DecisionRead read) {
            decision(arrival, read);
        } else if (input instanceof Input.DecisionUnreadable read) {
            fold.acceptUnreadable(read.offset());
        } else if (input instanceof Input.TermGranted granted) {
            granted(arrival, granted);
        } else if (input instanceof Input.LeaseRenewed renewed) {
            leadership.renewed(renewed.mayActUntilNanos());
        } else if (input instanceof Input.LeaseLost lost) {
            end(arrival, new TermEnd(TermEnd.Reason.LeaseLost, lost.why()));
        } else if (input instanceof Input.AppendAcked acked) {
            leadership.acked(acked.stamp(), arrival.nanos());
        } else if (input instanceof Input.AppendFailed failed) {
            if (failed.stamp().epoch() == leadership.epoch()) {
                end(arrival, new TermEnd(TermEnd.Reason.AppendFailed, failed.why()));
            }
        } else if (input instanceof Input.LogEnd log) {
            endIf(arrival, leadership.logEnd(log.endOffset(), log.foldedWhenAsked(), arrival.nanos()));
        } else if (input instanceof Input.LogStart log) {
            logTrimmer.begins(arrival.at(), log.offset()).ifPresent(effects::add);
        } else if (input instanceof Input.TrimFailed failure) {
            logTrimmer.failed(arrival.at(), failure.why()).ifPresent(effects::add);
        } else if (input instanceof Input.SharedCaughtUp) {
            leadership.caughtUp();
            begin(arrival);
        } else if (input instanceof Input.PartitionCaughtUp caught) {
            decider.caughtUp(caught.partition());
        } else if (input instanceof Input.ReportsCaughtUp caught) {
            clusterInputs.caughtUp(caught.cluster());
        } else if (input instanceof Input.ReportsReadTo read) {
            clusterInputs.readTo(read);
        } else if (input instanceof Input.Drained) {
            drained(arrival);
        }
    }

    private void wish(InputArrival arrival, Input.WishRead read) {
        AppState state = applications.state(read.wish().application(), arrival.nanos());
        state.partition = read.partition();
        state.wishReadAt = arrival.nanos();
        if (state.wish == null) {
            clusterInputs.findStrays(read.wish(), arrival.nanos());
        }
        if (state.wish == null || state.wish.generation() < read.wish().generation()) {
            state.wish = read.wish();
            ReservationUpdater.followWish(clusters.ledger(), state).forEach(applications::markWaitingDirty);
            state.failures = Map.of();
            state.omittedClusters = Map.of();
            touch(state, arrival);
        }
    }

    private void sheet(InputArrival arrival, Input.SheetRead read) {
        AppState state = applications.state(read.sheet().application(), arrival.nanos());
        if (state.sheet == null || !read.sheet().isOlderThan(state.sheet)) {
            state.sheet = read.sheet();
            touch(state, arrival);
        }
    }

    private void reading(InputArrival arrival, ServiceReading reading) {
        AppState state = applications.find(reading.component().application());
        if (leadership.phase() == Phase.Leading
                && state != null
                && state.wish != null
                && state.decision != null
                && state.readings.add(reading, state.wish, state.decision, arrival.nanos())) {
            touch(state, arrival);
        }
    }

    private void resume(InputArrival arrival, Input.ResumeRequested read) {
        AppKey key = read.application();
        if (key == null) {
            if (clusters.liveness().massFailure().isPresent()) {
                emit(decisionEvents.resumed(arrival.at(), null, read.author()));
            }
            emit(clusterInputs.resume(arrival));
            return;
        }
        AppState state = applications.find(key);
        Stamp seen = read.seen();
        boolean meant = state != null
                && state.decision != null
                && seen != null
                && state.decision.stamp().equals(seen);
        if (state != null && meant) {
            state.failures = Map.of();
            state.resumed = true;
            emit(decisionEvents.resumed(arrival.at(), key, read.author()));
            touch(state, arrival);
        }
    }

    private void touch(AppState state, InputArrival arrival) {
        applications.touch(state.key);
        state.causedBy(arrival);
    }

    /** Emits events, but only while this replica leads. */
    private void emit(List<Event> events) {
        if (leadership.phase() == Phase.Leading) {
            events.forEach(event -> effects.add(new Effect.Emit(event)));
        }
    }

    private void decision(InputArrival arrival, Input.DecisionRead read) {
        Decision decision = read.decision();
        AppKey key = decision.application();
        Decision before = key == null ? null : fold.decision(key).orElse(null);
        Verdict verdict = fold.accept(read.offset(), decision);
        if (verdict == Verdict.Effective) {
            logTrimmer.folded(read);
            decider.effective(before, decision);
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
        endIf(arrival, leadership.folded(decision, verdict));
        begin(arrival);
    }

    /** Replaces an application's newest decision with its effective decision from the log. */
    private void adopt(AppKey key, InputArrival arrival) {
        decider.decide(
                applications.state(key, arrival.nanos()), fold.decision(key).orElse(null), arrival);
        applications.touch(key);
    }

    private void granted(InputArrival arrival, Input.TermGranted granted) {
        Optional<TermEnd> refused = leadership.granted(granted.epoch(), granted.termId(), fold, arrival.nanos());
        if (refused.isPresent()) {
            end(arrival, refused.get());
            return;
        }
        clusters.termStarts();
        applications.forgetReadings();
        decider.termStarts(arrival.nanos());
        logTrimmer.termStarts();
        barrier(arrival);
    }

    private void barrier(InputArrival arrival) {
        Decision barrier = Decision.barrier(
                leadership.next(), leadership.term(), settings.systemId(), arrival.at(), settings.name());
        leadership.appended(arrival.nanos());
        effects.add(new Effect.Append(barrier, null));
    }

    private void begin(InputArrival arrival) {
        if (leadership.begins()) {
            clusters.awaitReports(arrival.nanos() + settings.liveness().lostAfter());
            applications.markAllDirty();
            effects.add(new Effect.Emit(decisionEvents.event(
                    arrival.at(),
                    Severity.Normal,
                    EventReasons.LEADER_CHANGED,
                    null,
                    null,
                    null,
                    settings.name() + " leads, epoch " + leadership.epoch())));
            // the previous leader may have died before it reported the mass-failure stop
            clusters.liveness()
                    .massFailure()
                    .ifPresent(stop ->
                            effects.add(new Effect.Emit(LivenessEvents.of(decisionEvents, arrival.at(), stop))));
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
        boolean stayOut = refused
                || end.reason() == TermEnd.Reason.AppendFailed
                || end.reason() == TermEnd.Reason.LogSilent
                || end.reason() == TermEnd.Reason.LogBehind;
        effects.add(new Effect.EndTerm(
                end.reason(), end.detail(), stayOut ? settings.leaseTtl().toNanos() : 0));
        effects.add(new Effect.Emit(decisionEvents.event(
                arrival.at(),
                refused ? Severity.Warning : Severity.Normal,
                floor ? EventReasons.EPOCH_FLOOR : EventReasons.TERM_ENDED,
                null,
                null,
                null,
                settings.name() + " does not lead: " + end.detail())));
    }

    private void drained(InputArrival arrival) {
        long now = arrival.nanos();
        if (lastDrained != Long.MIN_VALUE
                && now - lastDrained > settings.liveness().lostAfter() / 2) {
            clusters.liveness().restart(now);
            decider.restart(now);
        }
        lastDrained = now;
        emit(clusterInputs.advance(arrival));
        if (leadership.phase() == Phase.Follower || leadership.phase() == Phase.Leading) {
            // request reports only as follower or leader: while a term is starting, an answer would belong to the
            // previous term
            effects.addAll(clusterInputs.readRequests(now));
        }
        endIf(arrival, leadership.advance(now));
        applications.archive();
        applications.markDueDirty(now);
        if (leadership.mayDecide(now) && !clusters.mustAwaitReports(now)) {
            if (leadership.barrierDue(now) || logTrimmer.barrierDue()) {
                barrier(arrival);
            }
            effects.addAll(decider.decide(arrival, leadership, unconfirmed));
            effects.addAll(logTrimmer.next(arrival, leadership, unconfirmed));
        }
        effects.add(new Effect.WakeAt(nextWakeUp(now)));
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

    /** Returns the effective decisions. Only the loop that calls {@link #handle} may read them. */
    public DecisionFold fold() {
        return fold;
    }

    /**
     * Whether commands and placements may be sent: this replica leads, its own barrier was read back, and its lease is
     * valid.
     */
    public boolean maySend(long nanos) {
        return leadership.maySend(nanos);
    }

    /** Returns a live view of applications and clusters. */
    public LeadView view() {
        return new LeadView(applications, clusters);
    }

    /** Returns the phase of the current term. */
    public Phase phase() {
        return leadership.phase();
    }

    /** Returns the liveness of a cluster as seen by this replica. Other replicas may have received other heartbeats. */
    public ClusterState state(String cluster) {
        return clusters.state(cluster);
    }
}

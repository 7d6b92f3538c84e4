package io.qonnect.planner.lead;

import io.qonnect.kb.decision.SpreadRecords;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import io.qonnect.planner.leadership.LeadershipStateMachine;
import io.qonnect.planner.trimming.DecisionLogTrimPlanner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Trims the decision log. Decisions that are still current and that the trim would delete are first appended again. A
 * failed trim is reported as an event and has no other effect.
 *
 * <p>Once no application uses {@code spread}, or none uses {@code overrides}, the log is trimmed whatever its size, so that an earlier release can lead
 * again.
 */
final class LogTrimmer {
    private final DecisionLogTrimPlanner trimming;
    private final PlanningLoop planningLoop;
    private final DecisionEventFactory decisionEvents;
    private final SpreadRecords spread;

    /** How long standbys get to read the newest records before a trim deletes them. A standby that misses one exits. */
    private final long standbyGrace;

    private long trimNotBefore;
    private boolean reportedCut;

    LogTrimmer(
            LeadCoreSettings settings,
            SpreadRecords spread,
            PlanningLoop planningLoop,
            DecisionEventFactory decisionEvents) {
        this.trimming = new DecisionLogTrimPlanner(settings.trim());
        this.spread = spread;
        this.standbyGrace = settings.leaseTtl().toNanos();
        this.planningLoop = planningLoop;
        this.decisionEvents = decisionEvents;
    }

    void startTerm() {
        trimming.startTerm();
        reportedCut = false;
    }

    void onFolded(LeadInput.DecisionRead effective) {
        trimming.onDecisionRead(effective.offset(), effective.decision(), effective.bytes());
        trimming.dropThrough(spread.lastNeedlessOffset());
    }

    boolean barrierDue() {
        return trimming.barrierDue();
    }

    /**
     * Returns the next actions: appending some old decisions again, or trimming the log once no such decision is left.
     */
    List<LeadEffect> next(InputArrival arrival, LeadershipStateMachine leadership, Map<Long, AppKey> unconfirmed) {
        List<LeadEffect> effects = new ArrayList<>();
        if (!trimming.isDroppingUnwanted()) {
            trimNotBefore = arrival.nanos() + standbyGrace;
        }
        for (AppKey key : trimming.toRefresh()) {
            planningLoop.refresh(key, arrival, leadership, unconfirmed).ifPresent(effects::add);
        }
        if (!trimming.isDroppingUnwanted() || arrival.nanos() >= trimNotBefore) {
            trimming.takeTrimOffset().ifPresent(before -> effects.add(new LeadEffect.Trim(before)));
        }
        return effects;
    }

    List<LeadEffect> onLogStart(Instant at, long offset) {
        boolean hadSpread = trimming.hasUnwanted();
        List<LeadEffect> events = new ArrayList<>();
        trimOrCut(at, offset).ifPresent(events::add);
        if (hadSpread && spread.applications().isEmpty() && !trimming.hasUnwanted()) {
            event(
                            at,
                            Severity.Normal,
                            EventReasons.SPREAD_RECORDS_TRIMMED,
                            "no application uses spread any more, and the log of decisions has no such record left: a lead of 0.0.3 or earlier that starts now can lead")
                    .ifPresent(events::add);
        }
        return events;
    }

    private Optional<LeadEffect> trimOrCut(Instant at, long offset) {
        if (trimming.onStartOffset(offset)) {
            return event(
                    at,
                    Severity.Normal,
                    EventReasons.LOG_TRIMMED,
                    "the log of decisions was trimmed and begins at " + offset);
        }
        boolean newlyTruncated = trimming.isTruncated() && !reportedCut;
        reportedCut = trimming.isTruncated();
        return newlyTruncated
                ? event(
                        at,
                        Severity.Warning,
                        EventReasons.LOG_CUT,
                        "the log of decisions begins at " + offset
                                + ", in the middle of one lead's decisions, so no lead deleted the records before it. This lead writes again what it"
                                + " has read of them")
                : Optional.empty();
    }

    Optional<LeadEffect> failed(Instant at, String why) {
        return trimming.failed()
                ? event(
                        at,
                        Severity.Warning,
                        EventReasons.LOG_TRIM_FAILED,
                        "the log of decisions was not trimmed: " + why)
                : Optional.empty();
    }

    private Optional<LeadEffect> event(Instant at, Severity severity, String reason, String message) {
        return Optional.of(
                new LeadEffect.EmitEvent(decisionEvents.event(at, severity, reason, null, null, null, message)));
    }
}

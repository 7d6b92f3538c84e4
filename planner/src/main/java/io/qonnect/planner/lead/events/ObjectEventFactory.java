package io.qonnect.planner.lead.events;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.ObjectAction;
import io.qonnect.kb.report.ObjectNote;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the events for what agents report of single objects: deletions, retained claims and undone work. */
public final class ObjectEventFactory {
    private static final Map<ObjectAction.Kind, String> REASONS = Map.of(
            ObjectAction.Kind.Deleted, EventReasons.OBJECT_DELETED,
            ObjectAction.Kind.Retained, EventReasons.CLAIM_RETAINED,
            ObjectAction.Kind.Restored, EventReasons.CLAIM_RESTORED);

    /** How far an agent's clock may be ahead. A claim that leaves the list earlier than that was given back. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    private final DecisionEventFactory decisionEvents;

    public ObjectEventFactory(DecisionEventFactory decisionEvents) {
        this.decisionEvents = decisionEvents;
    }

    /** Returns an event for each action and each undone work that the copy's previous report did not have. */
    public List<Event> of(Instant at, String cluster, @Nullable ComponentReport before, ComponentReport now) {
        List<Event> events = new ArrayList<>();
        for (ObjectAction action : now.actions()) {
            String reason = REASONS.get(action.kind());
            if (reason != null && (before == null || !before.actions().contains(action))) {
                events.add(event(at, Severity.Normal, reason, cluster, now, action.message()));
            }
        }
        for (ObjectNote note : now.undoneWork()) {
            if (before == null
                    || before.notes().stream()
                            .noneMatch(old ->
                                    old.kind() == note.kind() && old.object().equals(note.object()))) {
                events.add(event(at, Severity.Warning, EventReasons.WORK_NOT_DONE, cluster, now, note.message()));
            }
        }
        return events;
    }

    /** Returns an event for each retained claim that has expired and that the cluster no longer lists. */
    public List<Event> ofExpired(Instant at, String cluster, List<ExpiringClaim> before, List<ExpiringClaim> expiring) {
        return before.stream()
                .filter(claim ->
                        !expiring.contains(claim) && !at.plus(CLOCK_SKEW).isBefore(claim.expires()))
                .map(claim -> decisionEvents.event(
                        at,
                        Severity.Normal,
                        EventReasons.OBJECT_DELETED,
                        claim.application(),
                        null,
                        cluster,
                        "PersistentVolumeClaim " + claim.name() + " in " + cluster
                                + " is deleted with its data: it was retained until " + claim.expires()))
                .toList();
    }

    private Event event(
            Instant at, Severity severity, String reason, String cluster, ComponentReport report, String message) {
        String component = report.component().component();
        return decisionEvents.event(
                at,
                severity,
                reason,
                report.component().application(),
                component,
                cluster,
                component + " in " + cluster + ": " + message);
    }
}

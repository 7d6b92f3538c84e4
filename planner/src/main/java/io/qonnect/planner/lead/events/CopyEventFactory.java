package io.qonnect.planner.lead.events;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates events from agents' reports: manual changes to managed objects, and problems that keep a copy from being
 * Available. Agents write only reports, so the leader emits the events.
 */
public final class CopyEventFactory {
    private static final Set<String> DRIFT =
            Set.of(EventReasons.DRIFT_CORRECTED, EventReasons.CONTESTED, EventReasons.NOT_PUT_BACK);

    /**
     * Matches numbers in messages, such as a container's age in seconds. A message that differs from the previous
     * message only in its numbers causes no new event.
     */
    private static final Pattern NUMBERS = Pattern.compile("[0-9]+");

    private final DecisionEventFactory decisionEvents;

    /**
     * The last reported problem of each copy, with numbers removed, by cluster and component. An entry is removed when
     * the copy is Available.
     */
    private final Map<String, String> reported = new HashMap<>();

    public CopyEventFactory(DecisionEventFactory decisionEvents) {
        this.decisionEvents = decisionEvents;
    }

    /**
     * Returns the event for a report, if the report contains new information.
     *
     * @param before previous report of the copy; null = none
     */
    public Optional<Event> of(Instant at, String cluster, @Nullable ComponentReport before, ComponentReport now) {
        String reason = now.reason();
        String message = now.message();
        String place = cluster + "/" + now.component();
        boolean works = now.condition() == CopyCondition.Available || now.condition() == CopyCondition.Gone;
        if (works) {
            reported.remove(place);
        }
        if (reason == null || message == null) {
            return Optional.empty();
        }
        if (DRIFT.contains(reason)) {
            boolean known = before != null && reason.equals(before.reason()) && message.equals(before.message());
            return known ? Optional.empty() : Optional.of(event(at, reason, cluster, now.component(), message));
        }
        String problem = NUMBERS.matcher(message).replaceAll("");
        return works || now.hasNormalWaitReason() || problem.equals(reported.put(place, problem))
                ? Optional.empty()
                : Optional.of(event(at, EventReasons.COPY_TROUBLE, cluster, now.component(), message));
    }

    private Event event(Instant at, String reason, String cluster, ComponentKey component, String message) {
        String name = component.component();
        return decisionEvents.event(
                at,
                Severity.Warning,
                reason,
                component.application(),
                name,
                cluster,
                name + " in " + cluster + ": " + message);
    }
}

package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import io.qonnect.planner.liveness.DeadlineQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Emits one event for each serving copy that has not been Available for longer than the progress deadline. Such copies
 * are not moved, because the application itself may be at fault. Time spent on a build or an image pull does not count.
 */
final class UnavailableCopyDetector {
    private final long timeoutNanos;
    private final ApplicationStore applications;
    private final DecisionEventFactory decisionEvents;
    private final Map<CopyKey, ComponentReport> reports = new HashMap<>();
    private final DeadlineQueue<CopyKey> deadlines = new DeadlineQueue<>();

    private record CopyKey(String cluster, ComponentKey component) implements Comparable<CopyKey> {
        private static final Comparator<CopyKey> ORDER =
                Comparator.comparing(CopyKey::cluster).thenComparing(CopyKey::component);

        @Override
        public int compareTo(CopyKey other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Creates a tracker without reports.
     *
     * @param timeoutNanos nanoseconds for which a copy must be unavailable before it is reported
     */
    UnavailableCopyDetector(long timeoutNanos, ApplicationStore applications, DecisionEventFactory decisionEvents) {
        this.timeoutNanos = timeoutNanos;
        this.applications = applications;
        this.decisionEvents = decisionEvents;
    }

    void onReport(String cluster, ComponentReport report, long nanos) {
        if (report.condition() == CopyCondition.Available
                || report.condition() == CopyCondition.Gone
                || report.deadlinePaused()) {
            forget(cluster, report.component());
            return;
        }
        CopyKey place = new CopyKey(cluster, report.component());
        if (reports.put(place, report) == null) {
            deadlines.set(place, nanos + timeoutNanos);
        }
    }

    void forget(String cluster, ComponentKey component) {
        CopyKey place = new CopyKey(cluster, component);
        reports.remove(place);
        deadlines.clear(place);
    }

    /** Returns a warning for each serving copy that has been unavailable for the whole timeout, once per outage. */
    List<Event> advance(InputArrival arrival) {
        List<Event> events = new ArrayList<>();
        for (CopyKey place : deadlines.takeDue(arrival.nanos())) {
            if (serves(place)) {
                events.add(event(arrival, place));
            }
        }
        return events;
    }

    private boolean serves(CopyKey place) {
        AppState state = applications.find(place.component.application());
        List<Copy> copies = state == null || state.decision == null ? List.of() : state.decision.copies();
        return copies.stream()
                .anyMatch(c -> c.component().equals(place.component.component())
                        && c.cluster().equals(place.cluster)
                        && c.state() == CopyState.Serving);
    }

    private Event event(InputArrival arrival, CopyKey place) {
        String component = place.component.component();
        String why = Optional.ofNullable(reports.get(place))
                .map(r -> r.message() == null ? r.reason() : r.message())
                .map(text -> ": " + text)
                .orElse("");
        return decisionEvents.event(
                arrival.at(),
                Severity.Warning,
                EventReasons.COPY_NOT_AVAILABLE,
                place.component.application(),
                component,
                place.cluster,
                component + " in " + place.cluster + " serves, and has not been Available for "
                        + timeoutNanos / 1_000_000_000 + " s" + why);
    }
}

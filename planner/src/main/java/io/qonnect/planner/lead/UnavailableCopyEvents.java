package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.events.DecisionEvents;
import io.qonnect.planner.liveness.Deadlines;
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
final class UnavailableCopyEvents {
    private final long timeoutNanos;
    private final ApplicationStore applications;
    private final DecisionEvents decisionEvents;
    private final Map<Place, ComponentReport> reports = new HashMap<>();
    private final Deadlines<Place> deadlines = new Deadlines<>();

    private record Place(String cluster, ComponentKey component) implements Comparable<Place> {
        private static final Comparator<Place> ORDER =
                Comparator.comparing(Place::cluster).thenComparing(Place::component);

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Creates a tracker without reports.
     *
     * @param timeoutNanos nanoseconds for which a copy must be unavailable before it is reported
     */
    UnavailableCopyEvents(long timeoutNanos, ApplicationStore applications, DecisionEvents decisionEvents) {
        this.timeoutNanos = timeoutNanos;
        this.applications = applications;
        this.decisionEvents = decisionEvents;
    }

    void reported(String cluster, ComponentReport report, long nanos) {
        if (report.condition() == CopyCondition.Available
                || report.condition() == CopyCondition.Gone
                || report.deadlinePaused()) {
            forget(cluster, report.component());
            return;
        }
        Place place = new Place(cluster, report.component());
        if (reports.put(place, report) == null) {
            deadlines.set(place, nanos + timeoutNanos);
        }
    }

    void forget(String cluster, ComponentKey component) {
        Place place = new Place(cluster, component);
        reports.remove(place);
        deadlines.clear(place);
    }

    /** Returns the events that are due. */
    List<Event> advance(InputArrival arrival) {
        List<Event> events = new ArrayList<>();
        for (Place place : deadlines.takeDue(arrival.nanos())) {
            if (serves(place)) {
                events.add(event(arrival, place));
            }
        }
        return events;
    }

    private boolean serves(Place place) {
        AppState state = applications.find(place.component.application());
        List<Copy> copies = state == null || state.decision == null ? List.of() : state.decision.copies();
        return copies.stream()
                .anyMatch(c -> c.component().equals(place.component.component())
                        && c.cluster().equals(place.cluster)
                        && c.state() == CopyState.Serving);
    }

    private Event event(InputArrival arrival, Place place) {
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

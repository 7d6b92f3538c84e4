package io.qonnect.planner.lead.events;

import io.qonnect.kb.event.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the events that agents' reports cause for one component and reason, since a bad version fails at all sites at
 * once. Only a component with sites has enough copies to reach the limit.
 */
public final class ReportEventLimiter {
    /** The number of clusters whose events pass in one window. It exceeds the most numbered slots. */
    static final int CLUSTERS = 10;

    static final Duration WINDOW = Duration.ofMinutes(10);

    /** The windows by application, component and reason, the oldest first. */
    private final Map<String, Window> windows = new LinkedHashMap<>();

    private record Window(Instant end, Set<String> clusters) {}

    /** Returns the events that are to be sent. The event of the last cluster that passes says that others are left out. */
    public List<Event> filter(List<Event> events) {
        return events.isEmpty()
                ? events
                : events.stream().flatMap(event -> filter(event).stream()).toList();
    }

    private Optional<Event> filter(Event event) {
        String cluster = event.cluster();
        if (cluster == null || event.component() == null) {
            return Optional.of(event);
        }
        Iterator<Window> oldest = windows.values().iterator();
        while (oldest.hasNext() && !oldest.next().end().isAfter(event.at())) {
            oldest.remove();
        }
        Set<String> clusters = windows.computeIfAbsent(
                        event.application() + "/" + event.component() + "/" + event.reason(),
                        any -> new Window(event.at().plus(WINDOW), new HashSet<>()))
                .clusters();
        if (clusters.size() == CLUSTERS) {
            return Optional.of(event).filter(any -> clusters.contains(cluster));
        }
        clusters.add(cluster);
        return Optional.of(
                clusters.size() < CLUSTERS
                        ? event
                        : Event.of(
                                event.at(),
                                event.severity(),
                                event.reason(),
                                event.source(),
                                event.application(),
                                event.component(),
                                cluster,
                                event.message() + " (further sites get no such event for up to " + WINDOW.toMinutes()
                                        + " minutes; see qonnect get sites)"));
    }
}

package io.qonnect.planner.lead.events;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.event.Event;
import io.qonnect.planner.status.ClusterNameList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges the events that one decision has for many sites of a component into one event for each reason. */
final class SiteEventMerger {
    /** Up to this many sites keep an event each, which the page of their cluster shows. */
    private static final int SEPARATE = 3;

    private SiteEventMerger() {}

    static List<Event> merge(List<Event> events, @Nullable Decision old, Decision next) {
        if (events.size() <= SEPARATE) {
            return events;
        }
        Set<String> withSites = Stream.concat(Stream.ofNullable(old), Stream.of(next))
                .flatMap(decision -> Stream.concat(
                        decision.copies().stream().map(Copy::slot),
                        decision.pending().stream().map(PendingComponent::slot)))
                .filter(Slot::isSite)
                .map(Slot::component)
                .collect(Collectors.toSet());
        Map<String, List<Event>> alike = new LinkedHashMap<>();
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            String key = event.cluster() != null && withSites.contains(event.component())
                    ? event.component() + "/" + event.reason()
                    : Integer.toString(i);
            alike.computeIfAbsent(key, any -> new ArrayList<>()).add(event);
        }
        return alike.values().stream()
                .flatMap(group -> group.size() <= SEPARATE ? group.stream() : Stream.of(summary(group)))
                .toList();
    }

    private static Event summary(List<Event> group) {
        Event first = group.get(0);
        String sites = ClusterNameList.of(
                group.stream().map(event -> String.valueOf(event.cluster())).toList());
        return Event.of(
                first.at(),
                first.severity(),
                first.reason(),
                first.source(),
                first.application(),
                first.component(),
                null,
                "at " + group.size() + " sites (" + sites + "), such as: " + first.message());
    }
}

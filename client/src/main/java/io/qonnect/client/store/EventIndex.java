package io.qonnect.client.store;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The events that a view has read, oldest first. */
final class EventIndex {
    private final List<Event> events = new ArrayList<>();

    /** The events that call a document unchanged, by the document's offset in {@code specs}. */
    private final TreeMap<Long, Event> unchangedSpecs = new TreeMap<>();

    /** The position of the first of {@link #events} among all that were read, and in a copy the position after its last. */
    private long position;

    void add(Event event) {
        events.add(event);
        Optional.ofNullable(event.unchanged()).ifPresent(answered -> unchangedSpecs.put(answered.offset(), event));
    }

    /** Drops all but the newest events. */
    void trim(int max) {
        int dropped = Math.max(0, events.size() - max);
        events.subList(0, dropped).clear();
        position += dropped;
        while (unchangedSpecs.size() > max) {
            unchangedSpecs.pollFirstEntry();
        }
    }

    /** Appends the events that another index has got since the last call, and that a reader may see. */
    void appendFrom(EventIndex source, Visibility reader) {
        int known = (int) Math.max(0, position - source.position);
        source.events.stream().skip(known).filter(reader::showsEvent).forEach(this::add);
        position = source.position + source.events.size();
    }

    List<Event> all() {
        return Collections.unmodifiableList(events);
    }

    Optional<Event> newest(Predicate<Event> wanted) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (wanted.test(events.get(i))) {
                return Optional.of(events.get(i));
            }
        }
        return Optional.empty();
    }

    /** See {@link FederationView#unchangedGeneration}. */
    Optional<Long> unchangedGeneration(AppKey application, long offset) {
        return Optional.ofNullable(unchangedSpecs.get(offset))
                .filter(event -> application.toString().equals(event.application()))
                .map(Event::unchanged)
                .map(Event.Unchanged::generation);
    }
}

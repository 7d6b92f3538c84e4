package io.qonnect.planner.start;

import io.qonnect.demand.nodes.PodSet;
import io.qonnect.planner.capacity.FreeCapacity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells when a cluster has room for the pods of one run. Everything but the booked runs is taken to stay as it is now. */
public final class RoomCalendar {
    private final FreeCapacity free;
    private final List<Booking> bookings;
    private final PodSet pods;
    private final NavigableSet<Instant> changes = new TreeSet<>(List.of(Instant.EPOCH));
    private final Map<Instant, Boolean> roomFrom = new HashMap<>();

    public RoomCalendar(FreeCapacity free, List<Booking> bookings, PodSet pods) {
        this.free = free;
        this.bookings = bookings;
        this.pods = pods;
        bookings.forEach(booking -> changes.addAll(List.of(booking.from(), booking.until())));
    }

    Stream<Instant> changes() {
        return changes.stream();
    }

    boolean hasRoom(Instant from, Instant until) {
        return changes.subSet(changes.floor(from), until).stream()
                .allMatch(time -> roomFrom.computeIfAbsent(time, this::fitsAt));
    }

    private boolean fitsAt(Instant time) {
        PodSet ended = podsOf(booking -> booking.started() && !booking.until().isAfter(time));
        PodSet planned = podsOf(booking -> !booking.started()
                && !booking.from().isAfter(time)
                && booking.until().isAfter(time));
        return free.plus(ended).minus(planned).fit(pods).isHarmless();
    }

    private PodSet podsOf(Predicate<Booking> counts) {
        return new PodSet(bookings.stream()
                .filter(counts)
                .flatMap(booking -> booking.pods().groups().stream())
                .toList());
    }
}

package io.qonnect.qos.traffic;

import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.reading.TrafficDirection;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The bytes per second that a connection carries in each direction. */
public record TrafficVolume(double requests, double responses) {
    public static final TrafficVolume NONE = new TrafficVolume(0, 0);

    /** Gigabytes in an hour at one byte per second. */
    private static final double GIGABYTES_PER_HOUR = 3600 / 1e9;

    /**
     * Returns the traffic of a call. In each direction, a measurement replaces what the application states.
     *
     * @param caller the name of the component that lists the call
     * @param measured the application's valid measurements
     */
    public static TrafficVolume of(String caller, Dependency call, List<MeasuredTraffic> measured) {
        return of(caller, call, measured, MeasuredTraffic::bytesPerSecond);
    }

    /** Returns the highest recent traffic of a call. That is the stated traffic unless there are measurements. */
    public static TrafficVolume peakOf(String caller, Dependency call, List<MeasuredTraffic> measured) {
        return of(caller, call, measured, MeasuredTraffic::peak);
    }

    private static TrafficVolume of(
            String caller, Dependency call, List<MeasuredTraffic> measured, ToDoubleFunction<MeasuredTraffic> rate) {
        StatedTraffic stated = call.traffic();
        ToDoubleFunction<TrafficDirection> ofDirection = direction -> measured.stream()
                .filter(one -> one.direction() == direction
                        && one.component().equals(caller)
                        && one.target().equals(call.target()))
                .mapToDouble(rate)
                .findFirst()
                .orElse(stated == null ? 0 : stated.bytesPerSecond(direction));
        return new TrafficVolume(
                ofDirection.applyAsDouble(TrafficDirection.requests),
                ofDirection.applyAsDouble(TrafficDirection.responses));
    }

    /** Returns the share of one copy of a spread caller. Its copies are taken to call equally much. */
    public TrafficVolume dividedAmong(int copies) {
        return new TrafficVolume(requests / copies, responses / copies);
    }

    public boolean isNone() {
        return requests == 0 && responses == 0;
    }

    /** Returns the GB per hour in both directions together. */
    public double gigabytesPerHour() {
        return (requests + responses) * GIGABYTES_PER_HOUR;
    }

    double gigabytesPerHour(TrafficDirection direction) {
        return (direction == TrafficDirection.requests ? requests : responses) * GIGABYTES_PER_HOUR;
    }
}

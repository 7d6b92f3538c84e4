package io.qonnect.streams.history;

import io.qonnect.kb.application.Dependency;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficVolume;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A connection that carries traffic between two components that have pods. */
record RunningCall(RunningComponent caller, RunningComponent called, TrafficVolume volume) {

    /** Returns the connections among the running components of one application. */
    static List<RunningCall> among(List<RunningComponent> components) {
        Map<String, RunningComponent> byName = new HashMap<>();
        components.forEach(component -> byName.put(component.spec().name(), component));
        List<RunningCall> calls = new ArrayList<>();
        for (RunningComponent caller : components) {
            for (Dependency call : caller.spec().connectivity()) {
                RunningComponent called = byName.get(call.target());
                TrafficVolume volume = TrafficVolume.of(
                        caller.spec().name(), call, caller.where().traffic());
                if (called != null && !volume.isNone()) {
                    calls.add(new RunningCall(caller, called, volume));
                }
            }
        }
        return calls;
    }

    /** Returns the charge if each end were in the cluster that {@code place} picks from its locations. */
    TrafficCharge perHour(TrafficPrices prices, Function<ComponentLocations, String> place) {
        return prices.perHour(volume, place.apply(caller.where()), place.apply(called.where()));
    }
}

package io.qonnect.qos.traffic;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.decision.MeasuredTraffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A connection between two components of an application that carries data.
 *
 * @param peak the highest recent traffic
 */
public record TrafficFlow(String caller, String called, TrafficVolume volume, TrafficVolume peak) {
    /** Returns the connections of an application that state traffic or have a measurement of some. */
    public static List<TrafficFlow> of(ApplicationSpec spec, List<MeasuredTraffic> measured) {
        Map<String, List<MeasuredTraffic>> byCaller =
                measured.stream().collect(Collectors.groupingBy(MeasuredTraffic::component));
        List<TrafficFlow> flows = new ArrayList<>();
        for (ComponentSpec caller : spec.components()) {
            List<MeasuredTraffic> own = byCaller.getOrDefault(caller.name(), List.of());
            for (Dependency call : caller.connectivity()) {
                TrafficVolume peak = TrafficVolume.peakOf(caller.name(), call, own);
                if (!peak.isNone()) {
                    flows.add(new TrafficFlow(
                            caller.name(), call.target(), TrafficVolume.of(caller.name(), call, own), peak));
                }
            }
        }
        return flows;
    }

    /** Whether traffic can affect the placement of an application: cost has a weight, and a component calls another. */
    public static boolean mayCount(ApplicationSpec spec) {
        return spec.qos().weight(Objective.cost) > 0
                && spec.components().stream()
                        .anyMatch(component -> !component.connectivity().isEmpty());
    }

    public boolean touches(String component) {
        return caller.equals(component) || called.equals(component);
    }

    public String other(String component) {
        return caller.equals(component) ? called : caller;
    }
}

package io.qonnect.planner.joint;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.score.CostSheet;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.traffic.TrafficFlow;
import java.util.List;
import java.util.Map;

/**
 * The traffic of an application, with the prices by which the joint choice weighs it.
 *
 * @param weight the weight of the objective cost
 */
public record PricedTraffic(List<TrafficFlow> flows, CostSheet costs, double weight) {
    public static final PricedTraffic NONE = new PricedTraffic(List.of(), new CostSheet("", Map.of(), Map.of()), 0);

    /** Returns the traffic that counts. None does if the score sheet has no prices for it. */
    public static PricedTraffic of(ApplicationSpec spec, ScoreSheet sheet, List<MeasuredTraffic> measured) {
        CostSheet costs = sheet.costs();
        return costs == null
                ? NONE
                : new PricedTraffic(
                        TrafficFlow.of(spec, measured), costs, spec.qos().weight(Objective.cost));
    }

    public boolean counts() {
        return !flows.isEmpty();
    }
}

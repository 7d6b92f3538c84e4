package io.qonnect.planner.joint;

import io.qonnect.kb.score.CostSheet;
import io.qonnect.kb.score.EgressPrices;
import io.qonnect.qos.traffic.TrafficCharge;
import io.qonnect.qos.traffic.TrafficFlow;
import io.qonnect.qos.traffic.TrafficPriceCalculator;
import java.util.List;

/** What one connection's traffic costs between the clusters of a joint placement.  */
final class TrafficPriceTable {
    /** The indexes of the calling and of the called component. */
    final int from;

    final int to;

    private final TrafficFlow flow;
    private final CostSheet costs;
    private final List<String> clusters;

    /** The price at the present traffic, and at the highest recent traffic. */
    record Price(TrafficCharge now, TrafficCharge peak) {
        static final Price FREE = new Price(TrafficCharge.NONE, TrafficCharge.NONE);
    }

    TrafficPriceTable(int from, int to, TrafficFlow flow, CostSheet costs, List<String> clusters) {
        this.from = from;
        this.to = to;
        this.flow = flow;
        this.costs = costs;
        this.clusters = clusters;
    }

    /** Returns the price for the indexes of two clusters. A component without a cluster has no traffic. */
    Price between(int caller, int called) {
        if (caller == called || caller == PlacementOption.NOWHERE || called == PlacementOption.NOWHERE) {
            return Price.FREE;
        }

        EgressPrices one = costs.egressOf(clusters.get(caller));
        EgressPrices other = costs.egressOf(clusters.get(called));
        TrafficCharge now = TrafficPriceCalculator.perHour(flow.volume(), one, other);
        return new Price(
                now, flow.peak().equals(flow.volume()) ? now : TrafficPriceCalculator.perHour(flow.peak(), one, other));
    }

    /** Returns an upper bound for the known part of any price. */
    double highest(double dearestGigabyte) {
        return flow.peak().gigabytesPerHour() * dearestGigabyte;
    }

    boolean touches(int member) {
        return from == member || to == member;
    }
}

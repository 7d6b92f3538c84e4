package io.qonnect.testbed.simulation.truth;

import java.util.List;

/**
 * A cluster as it is, and how much of that its operator tells QONNECT.
 *
 * @param rented whether the price of the nodes includes their electricity
 * @param pools the pool of on-demand nodes first
 * @param energyPrice EUR per kWh
 * @param carbon grams per kWh
 * @param egressPrice EUR per GB that leaves the cluster
 */
public record TrueCluster(
        String name,
        boolean rented,
        Hardware node,
        double pue,
        List<TruePool> pools,
        StepCurve energyPrice,
        StepCurve carbon,
        double egressPrice,
        Meter meter,
        Bill bill) {
    /**
     * How QONNECT learns of the power of the nodes.
     *
     * @param lagSeconds the age of the load that a measurement shows
     * @param noise the largest relative error of a measurement
     */
    public record Meter(MeterKind kind, int periodSeconds, int lagSeconds, double noise) {}

    /** What is known of power: both parts as declared values, both as measurements, or only their measured sum. */
    public enum MeterKind {
        declared,
        twoParts,
        wholeNode
    }

    /** How prices are stated: what for, and in which currencies. */
    public record Bill(Tariff tariff, Currency ofNodes, Currency ofElectricity) {}

    /** What has a price: nothing but electricity, a whole node, or a core and a GiB of memory. */
    public enum Tariff {
        none,
        perNode,
        perPart
    }

    /** Returns what pods add per hour in one of the pools, with their share of the nodes' price and idle power. */
    public Amounts perHour(double cores, double gibibytes, TruePool pool, long second) {
        double share = Math.max(cores / node.cores(), gibibytes / node.gibibytes());
        double kilowatts = (share * node.idleWatts() + cores * node.coreWatts()) * pue / 1000;
        double nodes = switch (bill.tariff()) {
            case none -> 0;
            case perNode -> share * pool.nodePrice(node, second);
            case perPart -> cores * pool.corePrice().at(second) + gibibytes * pool.memoryPrice(second);
        };
        return new Amounts(
                nodes + (rented ? 0 : kilowatts * energyPrice.at(second)), kilowatts, kilowatts * carbon.at(second), 0);
    }

    /** Returns the pools on which a component may run. Its pods go to the last one. */
    public List<TruePool> poolsFor(TrueComponent component) {
        return pools.stream()
                .filter(pool -> pool.kind() != TruePool.Kind.gpu
                        && (pool.kind() != TruePool.Kind.spot || component.takesSpot()))
                .toList();
    }

    public TruePool poolOf(TrueComponent component) {
        List<TruePool> allowed = poolsFor(component);
        return allowed.getLast();
    }
}

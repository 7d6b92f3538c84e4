package io.qonnect.qos.charge;

import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.Set;

/**
 * What a component adds in a cluster in one hour, by the last known values.
 *
 * @param idle the part of {@code total} that is only attributed to the component: its share of the nodes' price and idle power, which a move saves only if a node goes away
 * @param estimated the quantities that rest on an estimate or on an assumed power
 * @param stale the quantities that rest on a value whose source has fallen silent
 */
public record Charge(
        EstimatedConsumption total, EstimatedConsumption idle, Set<Quantity> estimated, Set<Quantity> stale) {
    /** The charge of a component that has no pod, or whose cluster is not known. */
    public static final Charge NONE =
            new Charge(EstimatedConsumption.NONE, EstimatedConsumption.NONE, Set.of(), Set.of());

    /** The things that a component consumes. */
    public enum Quantity {
        money,
        energy,
        carbon
    }
}

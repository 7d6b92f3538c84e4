package io.qonnect.planner.joint;

/**
 * One option for a component in a joint placement.
 *
 * @param cluster index of the target cluster, or {@link #NOWHERE}
 * @param cost the option's {@link PlacementCost}, excluding the cost of connections
 * @param present whether the component is in that cluster already
 * @param proper false = the component gets no cluster that its application spec allows, and uses no capacity
 */
record PlacementOption(int cluster, long cost, boolean present, boolean proper) {
    static final int NOWHERE = -1;

    boolean isMove() {
        return proper && !present;
    }
}

package io.qonnect.planner.joint;

/**
 * One thing that a joint choice can do with a component.
 *
 * @param cluster index of the cluster in which the component then is, or {@link #NOWHERE}
 * @param cost its {@link Cost} without that of its connections
 * @param present whether the component is there already
 * @param proper false = the component gets no place that its wish allows, and takes no room
 */
record Option(int cluster, long cost, boolean present, boolean proper) {
    static final int NOWHERE = -1;

    boolean isMove() {
        return proper && !present;
    }
}

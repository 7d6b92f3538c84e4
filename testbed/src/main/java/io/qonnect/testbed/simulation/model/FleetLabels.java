package io.qonnect.testbed.simulation.model;

/** The labels by which the scenario {@code spread} selects clusters. */
public final class FleetLabels {
    /** The label by which numbered slots are kept apart. */
    public static final String ZONE = "zone";
    /** The label that selects sites; its value is {@code yes} or {@code no}. */
    public static final String SHOP = "shop";
    /** The label by which sites get other replicas; its value is {@code large} or {@code small}. */
    public static final String SIZE = "size";
    /** The label that only nodes have. A node may lose it during the faults. */
    public static final String ARCH = "kubernetes.io/arch";

    public static final String USUAL_ARCH = "amd64";

    private FleetLabels() {}
}

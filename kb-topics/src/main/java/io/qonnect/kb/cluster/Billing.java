package io.qonnect.kb.cluster;

/** How the nodes of a cluster are paid for. The label {@value #LABEL} of the cluster or of all its nodes says which. */
public enum Billing {
    /** The node price includes electricity. */
    Rented,
    /** The owner pays for electricity, and the nodes need no price. */
    Owned,
    /** The billing is not declared, so the price of electricity is added to the node price. */
    Unstated;

    public static final String LABEL = "qonnect.io/billing";
    public static final String RENTED = "rented";
    public static final String OWNED = "owned";

    public static Billing of(ClusterProfile cluster) {
        return switch (cluster.labels().getOrDefault(LABEL, "")) {
            case RENTED -> Rented;
            case OWNED -> Owned;
            default -> Unstated;
        };
    }
}

package io.qonnect.kb.cluster;

import java.util.Map;

/** Names the nodes for which a declared price holds: {@code m5.xlarge}, {@code m5.xlarge/spot}, or {@code other} for every type without a price. */
public final class NodePriceKey {
    /** The source of these prices in a cluster's profile. No producer of readings can have a name with a space. */
    public static final String SOURCE = "price list";

    private static final String OTHER = "other";
    private static final String SPOT = "/" + NodeLabels.SPOT;

    private NodePriceKey() {}

    public static boolean isValid(String key) {
        return key.matches("[-.\\w]{1,63}(" + SPOT + ")?");
    }

    public static String of(Map<String, String> nodeLabels) {
        return nodeLabels.getOrDefault(NodeLabels.INSTANCE_TYPE, OTHER)
                + (NodeLabels.SPOT.equals(nodeLabels.get(NodeLabels.CAPACITY_TYPE)) ? SPOT : "");
    }

    /** Returns the labels of the nodes that a key names. */
    public static Map<String, String> labels(String key) {
        String type = key.replace(SPOT, "");
        String capacity = key.endsWith(SPOT) ? NodeLabels.SPOT : NodeLabels.ON_DEMAND;
        return type.equals(OTHER)
                ? Map.of(NodeLabels.CAPACITY_TYPE, capacity)
                : Map.of(NodeLabels.CAPACITY_TYPE, capacity, NodeLabels.INSTANCE_TYPE, type);
    }
}

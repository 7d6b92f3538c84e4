package io.qonnect.kb.report;

import io.qonnect.kb.cluster.Resources;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of one node of the cluster.
 *
 * @param name name of the node
 * @param present false = the node object is gone; the other fields are then zero
 * @param ready whether the node's Ready condition is True
 * @param schedulable whether the node is not cordoned and has no NoSchedule or NoExecute taint
 * @param allocatable resources that pods may request
 * @param requested resources that the pods bound to the node request
 * @param labels the labels that placement or metric values depend on (region, zone, and the node labels that the
 *     QONNECT research paper defines)
 * @param readings values read from the node, by {@link io.qonnect.kb.cluster.Metric#id()}
 */
public record NodeReport(
        String name,
        boolean present,
        boolean ready,
        boolean schedulable,
        Resources allocatable,
        Resources requested,
        Map<String, String> labels,
        Map<String, NodeReading> readings) {
    public NodeReport {
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
        readings = readings == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(readings));
    }
}

package io.qonnect.demand.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.cluster.GpuResources;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.Resources;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Last observed state of a node.
 *
 * @param name name of the node
 * @param ready whether its Ready condition is True
 * @param schedulable whether it is not cordoned and has no NoSchedule or NoExecute taint
 * @param allocatable resources that pods may request in total
 * @param labels all labels, and those that {@link io.qonnect.kb.cluster.NodeLabels} derives
 * @param gpus the GPUs that pods may request in total
 * @param taints its NoSchedule and NoExecute taints; that of a cordon included
 * @param extended the allocatable extended resources
 */
public record NodeView(
        String name,
        boolean ready,
        boolean schedulable,
        Resources allocatable,
        Map<String, String> labels,
        int gpus,
        List<NodeTaint> taints,
        Map<String, Long> extended) {
    public NodeView {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        taints = List.copyOf(taints);
    }

    public static NodeView of(JsonNode node) {
        Set<NodeTaint> taints = new TreeSet<>(Comparator.comparing(NodeTaint::text));
        for (JsonNode taint : node.path("spec").path("taints")) {
            String effect = taint.path("effect").asText();
            if (effect.equals("NoSchedule") || effect.equals("NoExecute")) {
                taints.add(new NodeTaint(
                        taint.path("key").asText(), taint.path("value").asText(""), effect));
            }
        }
        if (node.path("spec").path("unschedulable").asBoolean()) {
            taints.add(NodeTaint.CORDONED);
        }
        Map<String, String> labels = new HashMap<>();
        node.path("metadata")
                .path("labels")
                .properties()
                .forEach(l -> labels.put(l.getKey(), l.getValue().asText()));
        JsonNode allocatable = node.path("status").path("allocatable");
        return new NodeView(
                node.at("/metadata/name").asText(),
                node.at("/status/conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                                && condition.path("status").asText().equals("True")),
                taints.isEmpty(),
                PodRequestCalculator.amounts(allocatable),
                NodeLabels.normalise(
                        labels, node.path("spec").path("providerID").asText()),
                Math.max(GpuResources.count(allocatable), NodeLabels.marksGpu(labels) ? 1 : 0),
                List.copyOf(taints),
                PodRequestCalculator.allAmounts(allocatable).extended());
    }
}

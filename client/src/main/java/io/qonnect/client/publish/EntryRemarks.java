package io.qonnect.client.publish;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.manifest.EntryObjects;
import java.util.List;
import java.util.stream.Collectors;

/** Warns users when a move would change the address of a component's entry, such as an Ingress or a load balancer. */
public final class EntryRemarks {
    private EntryRemarks() {}

    /**
     * Returns one remark for each component that has an entry and may move, but does not specify what happens to the
     * entry in a move.
     */
    public static List<String> of(ApplicationSpec spec) {
        return spec.components().stream()
                .filter(component -> component.entry() == null
                        && component.affinity().clusterNames().size() != 1
                        && component.manifests().stream().anyMatch(EntryObjects::isEntry))
                .map(EntryRemarks::remark)
                .toList();
    }

    private static String remark(ComponentSpec component) {
        String objects = component.manifests().stream()
                .filter(EntryObjects::isEntry)
                .map(EntryObjects::title)
                .collect(Collectors.joining(", "));
        return "When " + component.name() + " moves, users lose the address of its entry (" + objects
                + "). Give the component `entry: Stays` to keep the address, or `entry: Follows` to move its DNS name.";
    }
}

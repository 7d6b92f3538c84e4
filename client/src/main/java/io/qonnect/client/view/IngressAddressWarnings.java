package io.qonnect.client.view;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import java.util.List;
import java.util.stream.Collectors;

/** Warns users when a move would change the address of a component's entry, such as an Ingress or a load balancer. */
public final class IngressAddressWarnings {
    private IngressAddressWarnings() {}

    /**
     * Returns a warning for each component whose Ingress or load balancer would lose its address in a move. Components
     * that set {@code entry}, or are pinned to one cluster, get no warning.
     */
    public static List<String> of(ApplicationSpec spec) {
        return spec.components().stream()
                .filter(component -> component.entry() == null
                        && component.affinity().clusterNames().size() != 1
                        && component.manifests().stream().anyMatch(EntryObjectFinder::isEntryPoint))
                .map(IngressAddressWarnings::warning)
                .toList();
    }

    private static String warning(ComponentSpec component) {
        String objects = component.manifests().stream()
                .filter(EntryObjectFinder::isEntryPoint)
                .map(EntryObjectFinder::title)
                .collect(Collectors.joining(", "));
        Spread spread = component.spread();
        if (spread != null && spread.clusters() > 1) {
            return "Each copy of " + component.name() + " has an entry (" + objects
                    + ") with an address of its own, which is lost when the copy moves. Put a global load balancer in front of them, or write `entry: Follows` to have one DNS name for all.";
        }
        return "When " + component.name() + " moves, users lose the address of its entry (" + objects
                + "). Give the component `entry: Stays` to keep the address, or `entry: Follows` to move its DNS name.";
    }
}

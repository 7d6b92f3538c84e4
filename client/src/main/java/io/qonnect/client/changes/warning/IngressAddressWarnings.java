package io.qonnect.client.changes.warning;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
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
    public static List<Warning> of(ApplicationSpec spec) {
        return spec.components().stream()
                .filter(component -> component.entry() == null
                        && component.affinity().clusterNames().size() != 1
                        && component.manifests().stream().anyMatch(EntryObjectFinder::isEntryPoint))
                .map(IngressAddressWarnings::warning)
                .toList();
    }

    private static Warning warning(ComponentSpec component) {
        String objects = component.manifests().stream()
                .filter(EntryObjectFinder::isEntryPoint)
                .map(EntryObjectFinder::title)
                .collect(Collectors.joining(", "));
        Spread spread = component.spread();
        if (spread != null && spread.clusters() > 1) {
            return WarningCode.ADDRESS_PER_COPY.of(component.name(), objects);
        }
        return WarningCode.ADDRESS_LOST.of(component.name(), objects);
    }
}

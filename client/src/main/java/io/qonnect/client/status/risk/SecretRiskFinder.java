package io.qonnect.client.status.risk;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.PlacementBlockers;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSecrets;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.qos.filter.ClusterAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the clusters that have or claim the Secrets of a component on their own word. */
final class SecretRiskFinder {
    private SecretRiskFinder() {}

    static List<PlacementRisk> of(FederationView view, ApplicationSpec spec, Decision decision) {
        // a component that waits for its undeclared copy is Pending, and says why
        Stream<PlacementRisk> copies = decision.undeclared().stream()
                .filter(copy -> !PlacementBlockers.isAwaited(decision, copy))
                .map(copy -> new PlacementRisk(
                        PlacementRisk.Kind.UndeclaredCopy,
                        copy.component(),
                        "Cluster/" + copy.cluster(),
                        DisplayFormatter.plain(copy.describe())));
        Map<Boolean, List<Copy>> atSites = decision.copies().stream()
                .filter(copy -> copy.state().runs() && copy.generation() == decision.generation())
                .collect(Collectors.partitioningBy(copy -> copy.slot().isSite()));
        Stream<PlacementRisk> labels = Stream.of(false, true)
                .flatMap(sites -> atSites.getOrDefault(sites, List.of()).stream()
                        .flatMap(copy -> undeclaredLabel(view, spec, copy).stream())
                        .limit(sites ? ComponentStatus.LISTED_SITES : Long.MAX_VALUE));
        return Stream.concat(copies, labels).toList();
    }

    private static Optional<PlacementRisk> undeclaredLabel(FederationView view, ApplicationSpec spec, Copy copy) {
        ClusterProfile profile = view.profiles().get(copy.cluster());
        return profile == null
                ? Optional.empty()
                : spec.component(copy.component())
                        .flatMap(component -> ClusterAttributes.of(profile)
                                .untrustedMatch(component)
                                .filter(refusal -> ComponentSecrets.hasAny(component)))
                        .map(refusal -> new PlacementRisk(
                                PlacementRisk.Kind.UndeclaredLabel,
                                copy.component(),
                                "Cluster/" + copy.cluster(),
                                DisplayFormatter.plain(refusal.text())
                                        + " Its copy there stays, and no new one starts there."));
    }
}

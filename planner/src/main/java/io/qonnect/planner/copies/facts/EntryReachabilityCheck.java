package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.ConnectivityDrivers;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ApplicationClusterAvailability;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.needs.PodTargetDetector;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Determines in which clusters an entry can reach its backend pods. */
public final class EntryReachabilityCheck {
    private EntryReachabilityCheck() {}

    /**
     * Removes from a component's candidates the clusters that its entry could not forward calls to. Only entries with
     * the policy Stays count, because they do not follow the pods. An entry in a Lost cluster removes nothing, so that
     * it does not block a failover.
     */
    public static ComponentScores reachable(DecisionDraft draft, ComponentSpec component, ComponentScores scores) {
        ComponentScores left = scores;
        for (ComponentSpec other : draft.input.spec().components()) {
            String from = stays(other) && component.entry() == null ? clusterOf(draft, other) : null;
            if (from != null && draft.input.facts().state(from).reachable()) {
                draft.triggers.await(AwaitedChange.NETWORK_PATHS);
                left = reachable(draft, other.name(), from, left);
            } else if (from == null
                    && other.entry() != null
                    && component.name().equals(other.entry().of())) {
                left = withClassesOf(draft, other, left);
            }
        }
        return left;
    }

    /** Removes the clusters that lack the class of an entry which would start beside the pods. */
    private static ComponentScores withClassesOf(DecisionDraft draft, ComponentSpec entry, ComponentScores scores) {
        ApplicationClusterAvailability clusters = ApplicationClusterAvailability.of(draft.input);
        return scores.without(to -> clusters.missingClass(to, entry).map(missing -> {
            draft.triggers.awaitClusters(List.of(to));
            return new ClusterRejection(to, missing.code(), missing.text());
        }));
    }

    private static Optional<String> whyLocal(DecisionDraft draft, String entry, String cluster) {
        ApplicationSpec written = draft.input.spec();
        ApplicationSpec spec = ClusterOverrides.apply(
                written, ClusterOverrides.choose(written.components(), ClusterLabels.declared(draft, cluster)));
        return new PodTargetDetector(
                        ClusterClasses.of(draft.input.facts().servedApi(cluster)),
                        ClusterLabels.of(draft, cluster).getOrDefault(NodeLabels.PROVIDER, ""))
                .whyLocal(
                        spec.component(entry).map(ComponentSpec::manifests).orElse(List.of()),
                        spec.components().stream()
                                .flatMap(any -> any.manifests().stream())
                                .toList());
    }

    private static boolean stays(ComponentSpec component) {
        return component.entry() != null && component.entry().policy() == EntrySpec.Policy.Stays;
    }

    /** Returns the cluster that the wish names for an entry, else its present one; null = it has none yet. */
    private static @Nullable String clusterOf(DecisionDraft draft, ComponentSpec entry) {
        List<String> named = entry.affinity().clusterNames();
        return named.size() == 1 ? named.get(0) : draft.target(Slot.first(entry.name()));
    }

    private static ComponentScores reachable(DecisionDraft draft, String entry, String from, ComponentScores scores) {
        List<ProvidedService> services = called(draft.input.spec(), entry, scores.component());
        Optional<String> local = whyLocal(draft, entry, from);
        return scores.without(to -> whyNoWay(draft, services, from, to, local)
                .map(why -> new ClusterRejection(
                        to,
                        PendingComponent.NO_NETWORK_PATH,
                        entry + " in " + from + " has no network path to " + to + ": " + why)));
    }

    /** Whether an entry in one cluster can reach all the Services that it calls on a component in another cluster. */
    public static boolean reaches(DecisionDraft draft, String entry, String from, String component, String to) {
        return whyNoWay(draft, called(draft.input.spec(), entry, component), from, to, whyLocal(draft, entry, from))
                .isEmpty();
    }

    private static List<ProvidedService> called(ApplicationSpec spec, String entry, String component) {
        CallGraph graph = new CallGraph(spec);
        return graph.servicesOf(component).stream()
                .filter(service -> !service.isAlias() && graph.calls(entry, service))
                .toList();
    }

    private static Optional<String> whyNoWay(
            DecisionDraft draft, List<ProvidedService> services, String from, String to, Optional<String> whyLocal) {
        var caller = draft.input.facts().network(from);
        var provider = draft.input.facts().network(to);
        return services.stream()
                .filter(service -> ConnectivityDrivers.pathBetween(caller, provider, service)
                        .isEmpty())
                .map(service -> ConnectivityDrivers.whyNoPath(caller, provider, service))
                .findFirst()
                .or(() -> whyLocal.filter(why -> !from.equals(to) && !services.isEmpty()));
    }
}

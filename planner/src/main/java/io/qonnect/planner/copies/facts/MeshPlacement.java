package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.ProxyPathCheck;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.needs.ComponentRequirementCheck;
import io.qonnect.planner.selection.ClusterSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a component out of the clusters in which it would lose its proxies, its access policies or its calls. */
public final class MeshPlacement {

    private final DecisionDraft draft;
    private final ScoreSheet sheet;
    private final String component;
    private final CallGraph graph;
    private final ProxyPathCheck paths;

    private MeshPlacement(DecisionDraft draft, ScoreSheet sheet, String component) {
        this.draft = draft;
        this.sheet = sheet;
        this.component = component;
        this.graph = draft.calls();
        PlanningContext facts = draft.input.facts();
        this.paths = new ProxyPathCheck(
                draft.input.spec(),
                graph,
                name -> CopyProxies.of(draft, name),
                facts::network,
                cluster -> Optional.ofNullable(facts.servedApi(cluster)));
    }

    /** Removes the clusters in which a component would lack its proxies or its calls. A component that works nowhere takes such a cluster if it has no other. */
    public static ComponentScores usable(
            DecisionDraft draft, ScoreSheet sheet, @Nullable CopyDraft present, ComponentScores scores) {
        if (scores.candidates().stream()
                        .noneMatch(candidate ->
                                hasIstio(draft, candidate.cluster()).orElse(false))
                && draft.all().stream()
                        .noneMatch(copy -> hasIstio(draft, copy.cluster).orElse(false))) {
            return scores;
        }
        draft.triggers.await(AwaitedChange.NETWORK_PATHS);
        MeshPlacement placement = new MeshPlacement(draft, sheet, scores.component());
        ComponentScores left = scores.without(cluster ->
                present != null && present.cluster.equals(cluster) ? Optional.empty() : placement.obstacle(cluster));
        boolean works = present != null
                && WorkingCopies.works(draft, present)
                && placement.malfunction(present.cluster).isEmpty();
        return works || left.candidates().stream().anyMatch(candidate -> placement.isOpen(candidate.cluster(), present))
                ? left
                : scores;
    }

    /** Returns why a site could not protect the pods of a component. Sites are not chosen by scores, so {@link #usable} never sees them. */
    public static Optional<ClusterRejection> obstacleAtSite(DecisionDraft draft, ComponentSpec component, String site) {
        return AccessPolicyCheck.unservedPolicy(draft, component, site)
                .map(why -> new ClusterRejection(site, ComponentRequirementCheck.NO_KIND, why))
                .or(() -> AccessPolicyCheck.whyNotIn(draft, component.name(), site)
                        .map(why -> new ClusterRejection(site, ComponentRequirementCheck.NO_OPERATOR, why)));
    }

    private boolean isOpen(String cluster, @Nullable CopyDraft present) {
        return (present == null || !present.cluster.equals(cluster) || present.is(CopyState.Preparing))
                && draft.input.facts().closed(cluster) == null
                && draft.input
                        .spec()
                        .component(component)
                        .filter(spec -> draft.remainingCapacity.refuses(cluster, spec) == null)
                        .isPresent();
    }

    private Optional<ClusterRejection> obstacle(String cluster) {
        return AccessPolicyCheck.whyNotIn(draft, component, cluster)
                .map(why -> new ClusterRejection(cluster, ComponentRequirementCheck.NO_OPERATOR, why))
                .or(() -> malfunction(cluster));
    }

    private Optional<ClusterRejection> malfunction(String cluster) {
        if (!hasIstio(draft, cluster).orElse(true)
                && CopyProxies.of(draft, component).containsValue(true)) {
            draft.triggers.awaitClusters(List.of(cluster));
            return Optional.of(new ClusterRejection(
                    cluster,
                    ComponentRequirementCheck.NO_OPERATOR,
                    cluster + " has no Istio, and the pods of " + component + " have its proxy"));
        }
        return draft.input.spec().singleComponents().stream()
                .map(ComponentSpec::name)
                .filter(other -> !other.equals(component))
                .flatMap(other -> lastingCluster(other).stream()
                        .flatMap(there -> Stream.concat(
                                failingCalls(component, cluster, other, there),
                                failingCalls(other, there, component, cluster))))
                .findFirst()
                .map(why -> new ClusterRejection(cluster, PendingComponent.NO_NETWORK_PATH, why));
    }

    /** Returns the cluster of another component, unless it has to leave and will then follow this one. */
    private Optional<String> lastingCluster(String other) {
        PlanningContext facts = draft.input.facts();
        return Optional.ofNullable(draft.target(Slot.first(other)))
                .filter(cluster -> facts.state(cluster).reachable()
                        && facts.leaving(cluster).isEmpty()
                        && !draft.isDone(Slot.first(other)))
                .filter(cluster -> sheet.component(other)
                        .flatMap(scores -> ClusterSelector.exclusion(scores, cluster))
                        .isEmpty())
                .filter(cluster -> {
                    Map<String, String> moves = draft.input.spec().movesByHand();
                    return !moves.containsKey(other)
                            || moves.get(other).equals(cluster)
                            || !moves.get(other).equals(moves.get(component));
                });
    }

    /** Describes the calls that would fail. A call that no manifest shows counts only among pods that are all inside or all outside the mesh. */
    private Stream<String> failingCalls(String caller, String from, String provider, String to) {
        if (from.equals(to) || SlotSet.chosenClusters(draft, provider).size() > 1) {
            return Stream.empty();
        }
        Optional<Boolean> callerProxy = paths.hasProxy(caller);
        return graph.servicesOf(provider).stream()
                .filter(service -> graph.providers(service).contains(provider) && graph.calls(caller, service))
                .filter(service -> graph.isKnownToCall(caller, service) || callerProxy.equals(paths.hasProxy(provider)))
                .flatMap(service -> paths
                        .whyUnusable(callerProxy, from, service, provider, to)
                        .map(why -> caller + " in " + from + " has no network path to " + service.name() + " in " + to
                                + ": " + why)
                        .stream());
    }

    private static Optional<Boolean> hasIstio(DecisionDraft draft, String cluster) {
        return Optional.ofNullable(draft.input.facts().servedApi(cluster)).map(ServedApi::hasIstio);
    }
}

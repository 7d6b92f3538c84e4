package io.qonnect.client.status.risk;

import io.qonnect.client.status.risk.PlacementRisk.Kind;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the risks in the placement of an application. Components are compared by their chosen clusters, so that a move
 * in progress raises no risk.
 */
public final class PlacementRiskFinder {
    private static final String CLAIM = "PersistentVolumeClaim/";

    private final FederationView view;
    private final AppKey application;
    private final ApplicationSpec spec;
    private final Decision decision;
    private final ClaimUsage usage;
    private final Map<String, String> clusters = new HashMap<>();
    private final List<PlacementRisk> risks = new ArrayList<>();

    private PlacementRiskFinder(FederationView view, AppKey application, ApplicationSpec spec, Decision decision) {
        this.view = view;
        this.application = application;
        this.spec = spec;
        this.decision = decision;
        this.usage = new ClaimUsage(spec);
        decision.choices().forEach(choice -> clusters.put(choice.component(), choice.cluster()));
    }

    public static List<PlacementRisk> of(FederationView view, AppKey application) {
        return CurrentSpec.of(application, view.wishes())
                .flatMap(spec -> view.decisionState()
                        .decision(application)
                        .map(decision -> new PlacementRiskFinder(view, application, spec, decision).find()))
                .orElse(List.of());
    }

    private List<PlacementRisk> find() {
        addSplitClaims();
        SharedObjectFinder shared = new SharedObjectFinder(spec.components());
        for (ComponentSpec component : spec.components()) {
            String cluster = clusters.get(component.name());
            if (cluster == null) {
                continue;
            }
            if (!spec.followsUse()) {
                addUnlistedClaims(component.name(), cluster);
            }
            shared.missingPolicies(component).stream()
                    .filter(id -> !isCopiedByLinks(id, cluster))
                    .forEach(id -> addPolicy(component.name(), cluster, id));
        }
        risks.addAll(new MeshRiskFinder(view, application, spec, decision).find());
        risks.addAll(SecretRiskFinder.of(view, spec, decision));
        DataMoveRisks ofMoves = DataMoveRisks.in(view);
        spec.components().forEach(component -> risks.addAll(ofMoves.of(application, component)));
        return List.copyOf(risks);
    }

    /** Whether an object is a rule for one of the application's Services, which an Istio driver copies. */
    private boolean isCopiedByLinks(String id, String cluster) {
        return ClusterNetwork.unknown(cluster)
                        .with(view.clusters().get(cluster))
                        .driver()
                        .isIstio()
                && new CallGraph(spec)
                        .services().stream()
                                .flatMap(service -> service.mesh().rules().stream())
                                .anyMatch(rule -> rule.id().equals(id));
    }

    private void addSplitClaims() {
        for (SharedClaimFinder.SplitClaim split : SharedClaimFinder.apart(spec, usage, this::mayBeTogether)) {
            risks.add(new PlacementRisk(
                    Kind.ClaimElsewhere,
                    split.component(),
                    CLAIM + split.claim(),
                    split.component() + " in " + clusters.get(split.component()) + " mounts the PVC "
                            + split.claim() + ", but " + split.other() + " has that PVC in "
                            + clusters.get(split.other()) + ", so they do not see the same data."));
        }
    }

    private boolean mayBeTogether(String one, String other) {
        String cluster = clusters.get(one);
        return cluster == null || cluster.equals(clusters.getOrDefault(other, cluster));
    }

    /** Adds the claims that a failover would leave behind. A component that lists a claim waits for its cluster. */
    private void addUnlistedClaims(String component, String cluster) {
        if (!usage.listed(component).isEmpty()) {
            return;
        }
        SortedSet<String> claims = new TreeSet<>(usage.borrowed(component));
        view.report(cluster, application.component(component)).ifPresent(report -> claims.addAll(report.claims()));
        for (String claim : claims) {
            risks.add(new PlacementRisk(
                    Kind.UnlistedClaim,
                    component,
                    CLAIM + claim,
                    component + " in " + cluster + " uses the PVC " + DisplayFormatter.plain(claim)
                            + " without listing it, in a version that an earlier release accepted. A failover still"
                            + " starts " + component + " elsewhere without that data."));
        }
    }

    private void addPolicy(String component, String cluster, String id) {
        spec.components().stream()
                .filter(other -> ObjectIds.listedBy(other).contains(id) && !mayBeTogether(component, other.name()))
                .forEach(other -> risks.add(new PlacementRisk(
                        Kind.PolicyElsewhere,
                        component,
                        id,
                        ObjectIds.kind(id) + " " + ObjectIds.name(id) + " applies to the pods of " + component + " in "
                                + cluster + ", but exists only beside " + other.name() + " in "
                                + clusters.get(other.name()) + ".")));
    }
}

package io.qonnect.planner.copies.input;

import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.planner.needs.ClusterClassCheck;
import io.qonnect.planner.needs.ComponentRequirementCheck;
import io.qonnect.planner.selection.ClusterAvailability;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.qos.explain.RejectionKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines which clusters can take the components of one application, and how much capacity they have free.
 *
 * @param exclusive whether a component must never run in two clusters; it may then start only in a cluster with a
 *     watchdog, the process that stops its pods when the cluster's agent falls silent
 */
public record ApplicationClusterAvailability(
        AppKey application,
        boolean exclusive,
        PlanningContext facts,
        SecretClearance secrets,
        ComponentPods componentPods,
        Map<String, String> homes,
        Optional<ApplicationSpec> spec)
        implements ClusterAvailability {
    private static final String NO_WATCHDOG = RejectionKind.NO_WATCHDOG.code();

    public static ApplicationClusterAvailability of(PlanningInput input) {
        return new ApplicationClusterAvailability(
                input.application(),
                !input.wish().deleted() && input.spec().isExclusive(),
                input.facts(),
                input.secrets(),
                input.pods(),
                Optional.ofNullable(input.current()).map(Decision::homes).orElse(Map.of()),
                input.wish().wanted());
    }

    @Override
    public @Nullable ExclusionReason closed(String cluster) {
        ExclusionReason exclusion = facts.closed(cluster);
        return exclusion != null || !exclusive || isWatched(cluster)
                ? exclusion
                : new ExclusionReason(
                        NO_WATCHDOG, cluster + " has no watchdog, without which nothing exclusive starts there");
    }

    @Override
    public @Nullable ExclusionReason missingRequirement(String cluster, ComponentSpec component) {
        ServedApi api = facts.servedApi(cluster);
        ExclusionReason missingRequirement = ComponentRequirementCheck.missingRequirement(
                component,
                spec.map(wanted -> ComponentRequirementCheck.neededShared(wanted, component, api))
                        .orElse(List.of()),
                application.namespace(),
                cluster,
                api,
                facts::hasOperatorAnywhere);
        if (missingRequirement == null) {
            missingRequirement = missingClass(cluster, component).orElse(null);
        }
        if (missingRequirement == null
                && exclusive
                && (api == null || api.operators() == null || !api.operators().contains(ServedApi.CAMEL_K_WATCHDOG))
                && component.manifests().stream().anyMatch(CamelManifestInspector::isIntegration)) {
            return new ExclusionReason(
                    NO_WATCHDOG, cluster + " has a watchdog that lacks the version or the rights to stop integrations");
        }
        // the scores may be older than the cluster's registration
        return missingRequirement != null
                ? missingRequirement
                : secrets.refusal(component, cluster).orElse(null);
    }

    /** Returns the first class that a cluster lacks. Claims and Ingresses that are there already work without their classes. */
    public Optional<ExclusionReason> missingClass(String cluster, ComponentSpec component) {
        ClusterClassCheck check =
                new ClusterClassCheck(cluster, ClusterClasses.of(facts.servedApi(cluster)), facts::clusterClasses);
        return check.missingFor(pods(component))
                .or(() ->
                        check.missingFor(component.manifests()).filter(missing -> !mayHaveObjects(cluster, component)));
    }

    private boolean mayHaveObjects(String cluster, ComponentSpec component) {
        ObservedCopy seen = facts.observed(cluster, application.component(component.name()));
        return (component.adopt() && component.affinity().clusterNames().contains(cluster))
                || cluster.equals(homes.get(component.name()))
                || (seen != null && (seen.condition() != CopyCondition.Gone || seen.kept() != null));
    }

    private boolean isWatched(String cluster) {
        HeartbeatGap silence = facts.silence(cluster);
        return silence != null && silence.last().fenceMillis() != null;
    }

    @Override
    public FreeCapacity free(String cluster, String component) {
        return facts.free(cluster, application.component(component));
    }

    @Override
    public PodSet pods(ComponentSpec component) {
        return componentPods.of(component);
    }
}

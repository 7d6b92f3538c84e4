package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.needs.ComponentRequirementCheck;
import java.util.List;
import java.util.Optional;

/** Finds the moves that would leave pods unprotected, because an earlier release has accepted their version or runs as their agent. */
final class AccessPolicyCheck {

    private AccessPolicyCheck() {}

    /** Returns why a copy must stay in its cluster. */
    static Optional<String> whyStays(DecisionDraft draft, CopyDraft copy) {
        return partedPolicy(draft, copy).or(() -> mishandledPolicy(draft, copy.component, copy.cluster));
    }

    /** Returns why a cluster's agent could not protect a component's pods. */
    static Optional<String> whyNotIn(DecisionDraft draft, String component, String cluster) {
        return draft.input
                .spec()
                .component(component)
                .filter(spec -> !spec.namespaceLabels().isEmpty() && hasEarlierAgent(draft, cluster))
                .map(spec -> "the agent of " + cluster + " ignores namespaceLabels; upgrade that agent")
                .or(() -> mishandledPolicy(draft, component, cluster));
    }

    /** Names a policy that a component shares with another. An earlier agent deletes such a policy when one of the two leaves. */
    private static Optional<String> mishandledPolicy(DecisionDraft draft, String component, String cluster) {
        ApplicationSpec spec = draft.input.spec();
        return spec.components().stream()
                .flatMap(any -> any.shared().stream())
                .filter(ObjectScope::isAccessPolicy)
                .filter(id -> hasEarlierAgent(draft, cluster)
                        && spec.component(component)
                                .filter(own -> ObjectIds.recordedFor(own).contains(id))
                                .isPresent())
                .findFirst()
                .map(id -> "the agent of " + cluster + " cannot keep " + id
                        + " for several components; upgrade that agent");
    }

    /** Names a shared access policy that a component needs and a cluster does not serve. An agent without Istio would start the pods without that policy. */
    static Optional<String> unservedPolicy(DecisionDraft draft, ComponentSpec component, String cluster) {
        ServedApi api = draft.input.facts().servedApi(cluster);
        if (api == null) {
            return Optional.empty();
        }
        return ComponentRequirementCheck.neededShared(draft.input.spec(), component, api).stream()
                .filter(object -> ObjectScope.isAccessPolicy(ObjectIds.of(object))
                        && !api.serves(
                                object.path("apiVersion").asText(),
                                object.path("kind").asText()))
                .findFirst()
                .map(policy ->
                        cluster + " does not serve " + policy.path("kind").asText() + " of "
                                + policy.path("apiVersion").asText());
    }

    private static boolean hasEarlierAgent(DecisionDraft draft, String cluster) {
        boolean earlier = !draft.input.facts().links().supportsMesh(cluster);
        if (earlier) {
            draft.triggers.awaitClusters(List.of(cluster));
        }
        return earlier;
    }

    /** Names an access policy that a move would part from its pods. Only a version that an earlier release accepted has one. */
    private static Optional<String> partedPolicy(DecisionDraft draft, CopyDraft copy) {
        List<ComponentSpec> all = draft.input.spec().components();
        if (all.size() == 1
                || all.stream()
                        .flatMap(any -> any.manifests().stream())
                        .map(ObjectIds::of)
                        .noneMatch(ObjectScope::isAccessPolicy)) {
            return Optional.empty();
        }
        SharedObjectFinder finder = new SharedObjectFinder(all);
        List<ComponentSpec> here = all.stream()
                .filter(any -> SlotSet.chosenClusters(draft, any.name()).contains(copy.cluster)
                        || any.name().equals(copy.component))
                .toList();
        return here.stream()
                .flatMap(guarded -> finder.missingPolicies(guarded).stream()
                        .filter(ObjectScope::isAccessPolicy)
                        .filter(id -> here.stream()
                                .anyMatch(lister -> ObjectIds.listedBy(lister).contains(id)
                                        && List.of(guarded.name(), lister.name())
                                                .contains(copy.component))))
                .findFirst()
                .map(id -> id + " would not go with the pods that it protects. Publish the application again");
    }
}

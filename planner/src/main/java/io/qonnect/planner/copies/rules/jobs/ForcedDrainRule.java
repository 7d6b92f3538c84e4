package io.qonnect.planner.copies.rules.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CopyJobs;
import java.util.Set;

/** Ends the Jobs for which a forced drain does not wait. */
public final class ForcedDrainRule {
    /**
     * Kinds that serve no requests. A forced drain may stop a component that has only these kinds before its
     * replacement is ready.
     */
    private static final Set<String> JOB_KINDS =
            Set.of("Job", "ConfigMap", "Secret", "ServiceAccount", "Role", "RoleBinding", "NetworkPolicy");

    private ForcedDrainRule() {}

    /**
     * Retires a copy with a running Job during a forced drain as soon as its successor starts, so that the Job does not
     * run in two clusters. A copy that also serves calls is not retired here, but replaced as in any move.
     */
    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            CopyDraft target = draft.targetCopy(copy.slot());
            boolean leaves = copy.is(CopyState.Serving)
                    && target != null
                    && target != copy
                    && target.state().runs();
            String job = leaves && draft.input.facts().forced(copy.cluster)
                    ? CopyJobs.running(draft, copy).orElse(null)
                    : null;
            if (job != null && CopyJobs.manifests(draft, copy).stream().allMatch(ForcedDrainRule::servesNobody)) {
                copy.transitionTo(
                        CopyState.Retired, "the drain of " + copy.cluster + " is forced, which ends its Job " + job);
                draft.addCause(DecisionCause.ClusterDrained, copy.reason());
            }
        }
    }

    private static boolean servesNobody(JsonNode manifest) {
        return JOB_KINDS.contains(manifest.path("kind").asText());
    }
}

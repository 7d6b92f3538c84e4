package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.report.ClaimIdentity;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Remembers the claims of each running copy, and notices one that was replaced without its agent's knowledge. The agent
 * keeps its own records in its cluster, so a cluster that is set up anew loses them together with the data.
 */
public final class ClaimLossRule {
    private ClaimLossRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            // a loss needs a new command, and none can be rendered for an outdated copy
            if (copy.before != null && copy.before.state().runs() && draft.runsWantedWish(copy)) {
                compare(draft, copy, copy.before);
            }
        }
    }

    private static void compare(DecisionDraft draft, CopyDraft copy, Copy before) {
        ObservedCopy observed = draft.input.seen(before);
        Map<String, String> ids = new TreeMap<>(before.claimIds());
        Set<String> lost = new TreeSet<>(before.lostClaims());
        if (observed != null && copy.generation() != before.generation()) {
            lost.clear();
        }
        Map<String, ClaimIdentity> reported = observed == null ? Map.of() : observed.boundClaims();
        reported.forEach((name, claim) -> {
            String known = ids.get(name);
            if (known != null && !known.equals(claim.id()) && !claim.replaced()) {
                lost.add(name);
                draft.addCause(DecisionCause.CopyReported, copy.cluster + " has lost a PVC of " + copy.component);
            }
            if (known != null || ids.size() < ClaimIdentity.MAX_PER_COPY) {
                ids.put(name, claim.id());
            }
        });
        // a claim that a version drops may come back empty with a later one
        ClaimUsage wanted = draft.input.claims();
        ids.keySet().removeIf(name -> !wanted.listed(copy.component).contains(wanted.asListed(name)));
        lost.retainAll(ids.keySet());
        copy.setLostClaims(List.copyOf(lost));
        if (!ids.equals(before.claimIds()) && (copy.changed() || Sites.mayRecordReport(draft, copy))) {
            copy.setClaimIds(ids);
        }
    }
}

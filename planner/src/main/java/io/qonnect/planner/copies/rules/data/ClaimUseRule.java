package io.qonnect.planner.copies.rules.data;

import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.RecentState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Records in each copy which claims it uses without listing them, and whether it has data. Such claims are named by
 * the volumes of its pods, or found by its agent. The decision keeps the names, so that neither a gap in the reports
 * nor a new lead forgets them.
 */
public final class ClaimUseRule {
    private ClaimUseRule() {}

    public static void apply(DecisionDraft draft) {
        Map<String, List<CopyDraft>> byCluster =
                draft.all().stream().collect(Collectors.groupingBy(copy -> copy.cluster));
        draft.all().stream()
                .filter(copy -> copy.state().runs())
                .forEach(copy -> recordUse(draft, copy, byCluster.getOrDefault(copy.cluster, List.of())));
        Map<String, Boolean> pinning = new HashMap<>();
        for (CopyDraft copy : draft.all()) {
            if (copy.state().runs() && copy.generation() == draft.input.wish().generation()) {
                copy.setClaims(pinning.computeIfAbsent(
                        copy.component, component -> ComponentData.hasPinningClaims(draft, component)));
            } else if (copy.state().runs() && draft.input.usableSheet() != null) {
                // an earlier wish may have used the same claims without recording or pinning them
                copy.setClaims(copy.claims() || ComponentData.hasClaimsThatNowPin(draft, copy));
            }
        }
    }

    private static void recordUse(DecisionDraft draft, CopyDraft copy, List<CopyDraft> beside) {
        Set<String> used = new TreeSet<>(RecentState.claims(draft, copy));
        boolean newest = copy.generation() == draft.input.wish().generation();
        if (newest) {
            used.addAll(draft.input.claims().outside(copy.component));
        }
        beside.stream()
                .filter(donor -> ComponentData.handsOverCustomResource(draft, donor, copy.component))
                .forEach(donor -> used.addAll(donor.usedClaims()));
        // Old pods use a claim until the roll-out has ended, and an agent may need a moment to find a claim again.
        boolean settled = used.containsAll(copy.usedClaims())
                || (newest
                        && draft.hasBeenAvailableFor(copy, draft.input.limits().blip()));
        if (!settled) {
            used.addAll(copy.usedClaims());
        }
        copy.setUsedClaims(List.copyOf(used));
    }
}

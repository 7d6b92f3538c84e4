package io.qonnect.planner.copies.entry;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntryPointSpec;
import io.qonnect.kb.application.EntryPointSplitter;
import io.qonnect.kb.application.manifest.ExternalDnsAnnotations;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.PlanningContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps users connected while an entry point (Ingresses, routes and load balancers) moves to another cluster. Only one
 * copy is visible to external-dns. The old copy forwards calls for as long as users may have cached its address.
 */
public final class EntryPointOverlapRule {
    private EntryPointOverlapRule() {}

    /**
     * Chooses the copy of each entry point whose address external-dns publishes, and hides the other copies. A serving
     * copy is preferred, then the copy in the chosen cluster.
     */
    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            if (component.entry() != null && !draft.input.spec().isExclusive()) {
                draft.copiesOf(component.name()).forEach(copy -> drainAfterLoss(draft, copy));
            }
            List<CopyDraft> copies = draft.copiesOf(component.name()).stream()
                    .filter(copy -> copy.state.runs() && !copy.is(CopyState.Stranded))
                    .sorted(Comparator.comparing((CopyDraft copy) -> !copy.is(CopyState.Serving))
                            .thenComparing(copy -> !draft.isTarget(copy)))
                    .toList();
            for (CopyDraft copy : copies) {
                announce(
                        draft,
                        component,
                        copy,
                        component.entry() == null || (copy == copies.get(0) && mayAnnounce(draft, copy)));
            }
        }
    }

    /**
     * Sets a replaced entry point in a Lost cluster to Draining instead of Retired. If only the cluster's agent was
     * down, the old entry point never stopped claiming the DNS name, so users may still reach it when the agent
     * returns.
     */
    private static void drainAfterLoss(DecisionDraft draft, CopyDraft copy) {
        if (copy.is(CopyState.Retired)
                && copy.before != null
                && copy.before.state() == CopyState.Stranded
                && !draft.input.facts().forgotten(copy.cluster)) {
            copy.transitionTo(
                    CopyState.Draining, "it is replaced, and passes calls on if " + copy.cluster + " returns");
        }
    }

    /**
     * Whether external-dns may point the entry point's DNS name to this copy. In a failover, the name moves only once
     * the new pods serve. Until then the old entry point may still work, because a cluster counts as Lost even if only
     * its agent is silent.
     */
    private static boolean mayAnnounce(DecisionDraft draft, CopyDraft copy) {
        boolean hasName = copy.before != null
                && !copy.before.unannounced()
                && copy.before.state().runs();
        return hasName
                || draft.copiesOf(copy.component).size() == 1
                || EntryPointPlacementRule.mayTakeOver(draft, copy);
    }

    private static void announce(DecisionDraft draft, ComponentSpec component, CopyDraft copy, boolean announced) {
        if (copy.unannounced == announced) {
            copy.unannounced = !announced;
            // update the copy, because commands are rendered from the newest application version only; this is safe
            // because an entry point has no pods to restart
            copy.updateTo(component, draft.input.wish().generation());
        }
    }

    /**
     * Whether users may still need a Draining copy. A copy of an entry point is needed for as long as users may have
     * cached its address. A copy with pods is needed while the entry point in its cluster has no network path to the
     * new copy.
     */
    public static boolean isStillNeeded(DecisionDraft draft, CopyDraft copy) {
        ComponentSpec component = draft.input.spec().component(copy.component).orElse(null);
        if (component == null || copy.before == null) {
            return false;
        }
        EntryPointSpec entry = component.entry();
        if (entry == null) {
            return isNeededByEntry(draft, copy);
        }
        Duration overlap = entry.overlapSeconds() == null
                ? ExternalDnsAnnotations.propagationTime(component.manifests())
                : Duration.ofSeconds(entry.overlapSeconds());
        PlanningContext context = draft.input.facts();
        if (context.forgotten(copy.cluster) || !draft.reachable(copy)) {
            return !context.forgotten(copy.cluster);
        }
        // count the overlap from the cluster's return if that is later, because an unreachable cluster cannot withdraw
        // its entry point from DNS
        long over =
                Math.max(draft.input.clocks().since(copy.before), context.stateSince(copy.cluster)) + overlap.toNanos();
        boolean remembered = context.nanos() < over;
        if (remembered) {
            draft.wakeAt(over);
        }
        return remembered;
    }

    private static boolean isNeededByEntry(DecisionDraft draft, CopyDraft pods) {
        String successor = draft.target(pods.component);
        CopyDraft entry = EntryPointSplitter.entryPointOf(draft.input.spec(), pods.component)
                .map(component -> draft.copy(component.name(), pods.cluster))
                .orElse(null);
        return successor != null
                && entry != null
                && entry.state.runs()
                && draft.reachable(entry)
                && !EntryPointReachabilityCheck.reaches(
                        draft, entry.component, pods.cluster, pods.component, successor);
    }
}

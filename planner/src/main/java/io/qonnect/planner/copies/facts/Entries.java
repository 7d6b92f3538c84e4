package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.application.manifest.ExternalDnsAnnotations;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.PlanningContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Says how entries are placed, and when an old copy is still needed for an entry. */
public final class Entries {
    private Entries() {}

    /**
     * Whether the component is an entry that is placed without scores. That is so if it belongs to a backend component
     * and has no cluster affinity, or if it already serves in an allowed cluster.
     */
    public static boolean hasOwnPlacement(DecisionDraft draft, Slot slot) {
        ComponentSpec component = draft.slots.spec(slot);
        EntrySpec entry = component.entry();
        if (entry == null) {
            return false;
        }
        // The limit of a tenant is no choice of a cluster: it only moves an entry that lies outside the limit.
        String target = draft.target(slot);
        if (entry.of() != null
                && component.affinity().asWritten().equals(ClusterAffinity.ANY)
                && (target == null || component.affinity().allows(target))) {
            return true;
        }
        CopyDraft copy = draft.targetCopy(slot);
        return copy != null
                && (copy.is(CopyState.Serving) || copy.is(CopyState.Stranded))
                && component.affinity().allows(copy.cluster)
                && !draft.input.facts().forgotten(copy.cluster);
    }

    /** Whether a copy is an entry that keeps its address, even while its cluster is Lost. */
    public static boolean isKept(DecisionDraft draft, CopyDraft copy) {
        return draft.isTarget(copy)
                && !draft.input.facts().forgotten(copy.cluster)
                && draft.input.spec().component(copy.component).isPresent()
                && hasOwnPlacement(draft, copy.slot());
    }

    /**
     * Whether a new copy may replace a working copy. A copy of an entry with the policy Follows must wait until its
     * backend pods serve in the copy's cluster.
     */
    public static boolean mayTakeOver(DecisionDraft draft, CopyDraft copy) {
        String pods = draft.input
                .spec()
                .component(copy.component)
                .map(Entries::followedBy)
                .orElse(null);
        return pods == null || draft.hasCopy(pods, copy.cluster, CopyState.Serving);
    }

    /**
     * Whether users may still need a Draining copy. A copy of an entry is needed for as long as users may have cached
     * its address. A copy with pods is needed while the entry in its cluster has no network path to the new copy.
     */
    public static boolean isStillNeeded(DecisionDraft draft, CopyDraft copy) {
        ComponentSpec component = draft.input.spec().component(copy.component).orElse(null);
        if (component == null || copy.before == null) {
            return false;
        }
        EntrySpec entry = component.entry();
        if (entry == null) {
            return isNeededByEntry(draft, copy);
        }
        Duration overlap = entry.overlapSeconds() == null
                ? ExternalDnsAnnotations.propagationTime(component.manifests())
                : Duration.ofSeconds(entry.overlapSeconds());
        PlanningContext context = draft.input.facts();
        if (context.forgotten(copy.cluster) || !draft.isReachable(copy)) {
            return !context.forgotten(copy.cluster);
        }
        // count the overlap from the cluster's return if that is later, because an unreachable cluster cannot withdraw
        // its entry from DNS
        long over =
                Math.max(draft.input.clocks().since(copy.before), context.stateSince(copy.cluster)) + overlap.toNanos();
        return !draft.triggers.hasPassed(over);
    }

    private static boolean isNeededByEntry(DecisionDraft draft, CopyDraft pods) {
        String successor = draft.target(pods.slot());
        CopyDraft entry = EntrySplitter.entryPointOf(draft.input.spec(), pods.component)
                .map(component -> draft.copy(component.name(), pods.cluster))
                .orElse(null);
        return successor != null
                && entry != null
                && entry.state().runs()
                && draft.isReachable(entry)
                && !EntryReachabilityCheck.reaches(draft, entry.component, pods.cluster, pods.component, successor);
    }

    /** Returns the component whose pods an entry follows; null = the component is no such entry. */
    public static @Nullable String followedBy(ComponentSpec component) {
        EntrySpec entry = component.entry();
        return entry != null && entry.policy() == EntrySpec.Policy.Follows ? entry.of() : null;
    }
}

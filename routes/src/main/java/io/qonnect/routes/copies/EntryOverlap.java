package io.qonnect.routes.copies;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Entry;
import io.qonnect.kb.application.EntrySplit;
import io.qonnect.kb.application.ExternalDns;
import io.qonnect.kb.decision.CopyState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Handles the time in which an entry has several copies. Only one of them is announced to external-dns, and an old one
 * passes calls on for as long as users may remember its address.
 */
final class EntryOverlap {
    private EntryOverlap() {}

    /** Chooses the copy of each entry that has the name: one that serves, preferably in the chosen cluster. */
    static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return;
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            List<CopyDraft> copies = draft.copiesOf(component.name()).stream()
                    .filter(copy -> copy.state.runs() && !copy.is(CopyState.Stranded))
                    .sorted(Comparator.comparing((CopyDraft copy) -> !copy.is(CopyState.Serving))
                            .thenComparing(copy -> !draft.isTarget(copy)))
                    .toList();
            for (CopyDraft copy : copies) {
                announce(draft, component, copy, component.entry() == null || copy == copies.get(0));
            }
        }
    }

    private static void announce(DecisionDraft draft, ComponentSpec component, CopyDraft copy, boolean announced) {
        if (copy.unannounced == announced) {
            copy.unannounced = !announced;
            // commands are rendered from the newest wish only, and an entry has no pods that this could restart
            copy.updateTo(component, draft.input.wish().generation());
        }
    }

    /**
     * Whether users may still need a Draining copy: an entry until its overlap is over, and pods for as long as an
     * entry beside them has no way to their successor.
     */
    static boolean holds(DecisionDraft draft, CopyDraft copy) {
        ComponentSpec component = draft.input.spec().component(copy.component).orElse(null);
        if (component == null || copy.before == null) {
            return false;
        }
        Entry entry = component.entry();
        if (entry == null) {
            return isNeededByEntry(draft, copy);
        }
        Duration overlap = entry.overlapSeconds() == null
                ? ExternalDns.remembered(component.manifests())
                : Duration.ofSeconds(entry.overlapSeconds());
        long over = draft.input.clocks().since(copy.before) + overlap.toNanos();
        boolean remembered = draft.reachable(copy) && draft.input.facts().nanos() < over;
        if (remembered) {
            draft.wakeAt(over);
        }
        return remembered;
    }

    private static boolean isNeededByEntry(DecisionDraft draft, CopyDraft pods) {
        String successor = draft.target(pods.component);
        CopyDraft entry = EntrySplit.entryOf(draft.input.spec(), pods.component)
                .map(component -> draft.copy(component.name(), pods.cluster))
                .orElse(null);
        return successor != null
                && entry != null
                && entry.state.runs()
                && draft.reachable(entry)
                && !EntryWays.reaches(draft, entry.component, pods.cluster, pods.component, successor);
    }
}

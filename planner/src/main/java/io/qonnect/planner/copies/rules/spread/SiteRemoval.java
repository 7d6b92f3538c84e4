package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.Sites;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Takes a component out of its leaving sites, wave by wave. A wave removes its share only when it has passed, so a version
 * that fails in the first wave empties no site. A site that a rollback could not restore stays until the roll-out is complete.
 */
final class SiteRemoval {
    private final DecisionDraft draft;
    private final RolloutSpec spec;
    private final ComponentSpec component;
    private final int sites;
    private final List<CopyDraft> remaining;

    SiteRemoval(DecisionDraft draft, RolloutSpec spec, String name, List<String> leaving) {
        this.draft = draft;
        this.spec = spec;
        component = draft.input.spec().component(name).orElseThrow();
        sites = leaving.size();
        remaining = leaving.stream()
                .flatMap(cluster -> draft.copiesOf(Slot.site(name, cluster)).stream())
                .filter(copy -> copy.state().runs())
                .toList();
    }

    /**
     * Whether a wave may pass. It must last for the soak time even if it has updated no copy, and its sites must be certain not to match.
     *
     * @param begins whether the wave begins in this step
     */
    boolean allowsPassing(int wave, boolean begins, Duration soak) {
        return remaining.isEmpty()
                || (!begins
                        && draft.triggers.hasPassed(draft.input.clocks().waveSince() + soak.toNanos())
                        && removable().filter(this::isRuledOut).count() >= due(wave));
    }

    /** Removes the copies whose turn comes when a wave has passed. */
    void removeAfter(int wave) {
        Set<Slot> slots = new TreeSet<>(draft.slots.of(component.name()));
        for (CopyDraft copy :
                removable().filter(this::isRuledOut).limit(due(wave)).toList()) {
            slots.remove(copy.slot());
            if (component.runsAtAllSites()) {
                copy.transitionTo(
                        CopyState.Retired,
                        "wave " + wave + " has passed, and " + copy.cluster + " is no site of the new version");
            } else {
                // as an old copy of a numbered slot, the copy ends once its callers have left
                copy.assignTo(Slot.first(component.name()));
            }
        }
        draft.slots.set(component.name(), List.copyOf(slots));
    }

    /** Returns how many copies a wave removes. Those of the last wave end as the copies of any former site do. */
    private long due(int wave) {
        int left = sites - remaining.size();
        return wave > spec.waves().size()
                ? 0
                : Math.min(removable().count(), Math.max(0, spec.copiesAfter(wave, sites) - left));
    }

    private Stream<CopyDraft> removable() {
        return remaining.stream()
                .filter(copy -> draft.hasHeartbeats(copy)
                        && copy.before != null
                        && copy.before.lostLabels().isEmpty());
    }

    private boolean isRuledOut(CopyDraft copy) {
        return !component.runsAtAllSites() || Sites.isRuledOut(draft, component, copy.cluster);
    }
}

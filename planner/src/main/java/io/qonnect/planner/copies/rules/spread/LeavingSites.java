package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.SlotVersion;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.input.StrayCopy;
import java.util.Optional;
import java.util.Set;

/** Says which of the sites that the newest wish takes away from a component leave in waves. All others leave at once. */
final class LeavingSites {
    private final DecisionDraft draft;
    private final ComponentSpec component;
    private final Optional<SlotVersion> baseline;
    private final Set<String> recorded;
    private final boolean begins;
    private final boolean hasWaves;

    LeavingSites(DecisionDraft draft, ComponentSpec component) {
        this.draft = draft;
        this.component = component;
        Rollout last = draft.rollout();
        Long generation = Baselines.generation(draft);
        recorded = last == null ? Set.of() : Set.copyOf(last.leavingSites(component.name()));
        begins = last == null || last.generation() != draft.input.wish().generation();
        hasWaves = generation != null
                && draft.input.waves() != null
                && (begins ? Baselines.allowsWaves(draft, generation, component) : !recorded.isEmpty());
        baseline = generation == null || !hasWaves
                ? Optional.empty()
                : Baselines.read(draft, generation)
                        .flatMap(spec ->
                                spec.component(component.name()).map(old -> SlotVersion.of(generation, spec, old)));
    }

    /** Returns what the sites run until they leave; empty = the baseline is not stored. */
    Optional<SlotVersion> baseline() {
        return baseline;
    }

    /** Whether a cluster leaves in a wave, or has done so. A drain, a tenant's limit and a change of the cluster's own declaration wait for no wave. */
    boolean contains(String cluster) {
        return hasWaves
                && (recorded.contains(cluster) || (begins && isSite(cluster)))
                && !isWanted(cluster)
                && !component.affinity().isForbiddenByTenant(cluster)
                && draft.input.facts().leaving(cluster).isEmpty()
                && !draft.input.facts().forgotten(cluster)
                && baseline.map(old ->
                                old.component().runsAtAllSites() && !Sites.isRuledOut(draft, old.component(), cluster))
                        .orElse(true);
    }

    /** Whether the baseline is known to allow a cluster, so that a copy may start there. */
    boolean isSiteOfBaseline(String cluster) {
        return baseline.filter(old -> Sites.matches(draft, old.component(), cluster))
                .isPresent();
    }

    private boolean isSite(String cluster) {
        CopyDraft copy = draft.copy(component.name(), cluster);
        return copy == null
                ? isRestored(cluster)
                : copy.slot().isSite() && copy.state().runs();
    }

    /** Whether the first decision after a restore finds a copy at a site of the baseline. */
    boolean isRestored(String cluster) {
        return draft.input.current() == null
                && component.runsAtAllSites()
                && draft.input.strays().contains(new StrayCopy(component.name(), cluster))
                && isSiteOfBaseline(cluster);
    }

    private boolean isWanted(String cluster) {
        return component.runsAtAllSites()
                ? Sites.matches(draft, component, cluster)
                : draft.choices().stream()
                        .anyMatch(choice -> choice.component().equals(component.name())
                                && choice.cluster().equals(cluster));
    }
}

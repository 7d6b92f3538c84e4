package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.ObjectPassingDetector;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ClusterLabels;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.facts.WorkingCopies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares the newest wish with the baseline: the last wish that was rolled out completely. */
final class Baselines {
    private Baselines() {}

    /**
     * Returns the generation of the baseline; null = there is none. After a restore, no decision names the stored baseline
     * yet. It then counts if the restore has written it, or if its copies run.
     */
    static @Nullable Long generation(DecisionDraft draft) {
        Rollout last = draft.rollout();
        Wish stored = draft.input.baseline();
        if (last != null) {
            return last.baseline();
        }
        boolean runs = draft.input.current() == null
                && !draft.input.strays().isEmpty()
                && stored != null
                && stored.generation() < draft.input.wish().generation();
        return stored != null && (runs || interrupted(draft) != null) ? stored.generation() : null;
    }

    /** Returns the wish of a generation, if that is the stored baseline. */
    static Optional<ApplicationSpec> read(DecisionDraft draft, long generation) {
        return Optional.ofNullable(draft.input.baseline())
                .filter(stored -> stored.generation() == generation)
                .flatMap(Wish::wanted);
    }

    /** Whether the baseline has a component, and gives it other objects, replicas or calls than the newest wish does. */
    static boolean changes(ApplicationSpec baseline, ApplicationSpec newest, ComponentSpec component) {
        return baseline.component(component.name())
                .filter(old -> !contentOf(baseline, old).equals(contentOf(newest, component)))
                .isPresent();
    }

    /**
     * Whether a change of a component can come in waves. One that has never worked has nothing to lose, and gets the wish at
     * once. So does one that {@link ObjectPassingDetector passes objects}, or whose baseline has {@code data}.
     */
    static boolean allowsWaves(DecisionDraft draft, long generation, ComponentSpec component) {
        String name = component.name();
        return component.spread() != null
                && read(draft, generation)
                        .map(old -> old.component(name).isPresent()
                                && !needsPermit(old, name)
                                && !ObjectPassingDetector.passesObjects(old, draft.input.spec(), name))
                        .orElse(true)
                && (draft.input.current() == null
                        || interrupted(draft) != null
                        || draft.copiesInAllSlots(name).stream().anyMatch(copy -> hasWorked(draft, copy)));
    }

    private static boolean hasWorked(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Preparing)
                ? WorkingCopies.answers(draft, copy)
                : copy.state().runs() || Sites.awaitsRestart(draft, copy);
    }

    /** Whether a component has {@code data} in the baseline. Its pods would start in no copy, since spread components get no permit. */
    private static boolean needsPermit(ApplicationSpec baseline, String component) {
        return baseline.component(component).map(ComponentSpec::data).isPresent();
    }

    /** Whether a component has pods in a cluster, and the newest wish changes the component there. Overrides can leave a cluster without either. */
    static boolean changesPodsIn(
            DecisionDraft draft, ApplicationSpec baseline, ComponentSpec component, String cluster) {
        ApplicationSpec newest = localized(draft, draft.input.spec(), cluster);
        ComponentSpec local = newest.component(component.name()).orElseThrow();
        return local.replicas() > 0 && changes(localized(draft, baseline, cluster), newest, local);
    }

    /** Returns an application with the overrides of one cluster applied, and no others. */
    private static ApplicationSpec localized(DecisionDraft draft, ApplicationSpec spec, String cluster) {
        ApplicationSpec patched = ClusterOverrides.apply(
                spec, ClusterOverrides.choose(spec.components(), ClusterLabels.declared(draft, cluster)));
        return patched.withComponents(patched.components().stream()
                .map(component -> component
                        .withReplicas(Spread.all(overridesOf(component))
                                .replicasFor(ClusterLabels.of(draft, cluster))
                                .orElse(component.replicas()))
                        .withSpread(null)
                        .withOverrides(List.of()))
                .toList());
    }

    private static List<Object> contentOf(ApplicationSpec application, ComponentSpec component) {
        return List.of(
                component.manifests().stream()
                        .map(SecretSealer::withoutCiphertext)
                        .toList(),
                application.sharedManifests(component).stream()
                        .map(SecretSealer::withoutCiphertext)
                        .toList(),
                component.replicas(),
                overridesOf(component),
                component.connectivity().stream()
                        .map(call -> List.of(call.target(), call.service(), call.port()))
                        .toList(),
                component.ignoreDifferences(),
                ClusterOverrides.concerning(application, component).stream()
                        .map(ComponentSpec::overrides)
                        .toList());
    }

    private static List<Spread.ReplicaOverride> overridesOf(ComponentSpec component) {
        Spread spread = component.spread();
        return spread == null ? List.of() : spread.overrides();
    }

    /** Returns why the staged components cannot go back; empty = they can. */
    static Optional<String> obstacleToRollback(DecisionDraft draft, long generation, List<String> staged) {
        ApplicationSpec baseline = read(draft, generation).orElse(null);
        if (baseline == null) {
            return Optional.of("the version before it is not stored");
        }
        if (!namesOf(baseline).equals(namesOf(draft.input.spec()))) {
            return Optional.of("the version before it has other components");
        }
        ClaimUsage claims = new ClaimUsage(baseline);
        return staged.stream()
                .filter(name -> !Set.copyOf(claims.listed(name))
                        .equals(Set.copyOf(draft.input.claims().listed(name))))
                .findFirst()
                .map(name -> "the version before it gives " + name + " other PVCs, so going back could delete data");
    }

    private static Set<String> namesOf(ApplicationSpec spec) {
        return spec.components().stream().map(ComponentSpec::name).collect(Collectors.toSet());
    }

    /**
     * Returns how far the roll-out had come before a restore; null = the stored baseline is not that of a restore, or a decision has taken it up. The restore of a deleted application gives the baseline the generation of the deletion.
     */
    static @Nullable InterruptedRollout interrupted(DecisionDraft draft) {
        Wish stored = draft.input.baseline();
        Decision current = draft.input.current();
        if (stored == null || stored.generation() >= draft.input.wish().generation()) {
            return null;
        }
        return current == null || (current.deleted() && current.generation() <= stored.generation())
                ? stored.interrupted()
                : null;
    }
}

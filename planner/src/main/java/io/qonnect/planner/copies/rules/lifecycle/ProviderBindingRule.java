package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.connectivity.values.PlaceholderHostResolver;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.ProviderSlots;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.selection.ClusterSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the address (a {@link ProviderBinding}) at which a calling component, the consumer, reaches each component
 * that it calls, a provider. The provider's copies are preferred in this order: the Serving and Available copy in its
 * chosen cluster, the Serving copy that is called already, any Serving copy, a Preparing copy.
 *
 * <p>An outdated caller keeps its addresses, because commands can be rendered only from the newest wish and from a baseline. If the copy that it calls no longer runs, the caller is updated in place to the version of its slot, provided
 * that this version allows the caller's cluster and fits there.
 */
public final class ProviderBindingRule {
    private final DecisionDraft draft;
    private final String namespace;

    private ProviderBindingRule(DecisionDraft draft) {
        this.draft = draft;
        this.namespace = draft.input.application().namespace();
    }

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null && draft.input.newGeneration()) {
            return;
        }
        ProviderBindingRule rule = new ProviderBindingRule(draft);
        for (Slot slot : draft.slots.all()) {
            for (CopyDraft copy : draft.copiesOf(slot)) {
                boolean works = copy.is(CopyState.Preparing) || copy.is(CopyState.Serving);
                if (works && !draft.isDone(slot) && !rule.isRestingSite(copy)) {
                    rule.bind(draft.slots.spec(slot), copy);
                }
            }
        }
    }

    /** Whether a site keeps its addresses, because it is offline or its Jobs have completed. */
    private boolean isRestingSite(CopyDraft copy) {
        if (!copy.slot().isSite() || copy.changed()) {
            return false;
        }
        ObservedCopy last = RecentState.lastReport(draft, copy.before);
        return !draft.hasHeartbeats(copy) || (last != null && last.completed());
    }

    private void bind(ComponentSpec component, CopyDraft consumer) {
        if (draft.isOutdated(consumer)) {
            // a wave counts one copy for each slot, so the old copies of a slot do not get a version that is on trial
            boolean outsideWave = draft.slots.isAdmitted(consumer.slot()) && !draft.isTarget(consumer);
            if (outsideWave
                    || !draft.slots.mayUpdate(consumer.slot())
                    || !callsStoppedCopy(consumer)
                    || !draft.isReachable(consumer)) {
                return;
            }
            // capacity for the newest wish is reserved only in the chosen cluster; a copy elsewhere must
            // reserve it now
            if (!mayRunNewest(consumer)
                    || !draft.input.secrets().allows(component, consumer.cluster)
                    || !(draft.isTarget(consumer) || draft.canGrow(consumer, component))) {
                explainBroken(consumer);
                return;
            }
            if (!draft.isTarget(consumer)) {
                draft.grow(consumer, component);
            }
            draft.update(consumer);
        }
        List<ProviderBinding> bindings = new ArrayList<>();
        for (Dependency dependency : component.connectivity()) {
            bindings.add(binding(dependency, consumer));
        }
        bindings.sort(Comparator.comparing(ProviderBinding::provider));
        if (!bindings.equals(consumer.bindings())) {
            consumer.setBindings(bindings);
            if (consumer.before != null) {
                draft.addCause(DecisionCause.AddressChanged, consumer.component + " is bound anew");
            }
        }
    }

    /**
     * Whether the given copy calls a copy that is stopped or lost, although the called component serves or starts in
     * another cluster.
     */
    private boolean callsStoppedCopy(CopyDraft consumer) {
        return consumer.bindings().stream().anyMatch(binding -> {
            CopyDraft provider = draft.copy(binding.provider(), binding.cluster());
            boolean runs = provider != null && provider.state().runs() && !provider.is(CopyState.Stranded);
            return !runs
                    && draft.copiesInAllSlots(binding.provider()).stream()
                            .anyMatch(c -> c.is(CopyState.Serving) || c.is(CopyState.Preparing));
        });
    }

    /**
     * Whether the given copy may be updated in place: the newest wish does not rule out its cluster, and the component
     * is not Pending for lack of a cluster that fits.
     */
    private boolean mayRunNewest(CopyDraft consumer) {
        ScoreSheet sheet = draft.input.usableSheet();
        ComponentScores scores =
                sheet == null ? null : sheet.component(consumer.component).orElse(null);
        if (scores == null
                || (!consumer.slot().isSite()
                        && ClusterSelector.exclusion(scores, consumer.cluster).isPresent())) {
            return false;
        }
        PendingComponent pending = draft.pending(consumer.slot());
        return pending == null || pending.has(PendingReason.REPEATEDLY_FAILED) || draft.staysForNow(consumer.slot());
    }

    /** Adds to a Pending component's message that it still calls a copy which no longer runs. */
    private void explainBroken(CopyDraft consumer) {
        PendingComponent pending = draft.pending(consumer.slot());
        if (pending != null && !pending.has(PendingReason.REPEATEDLY_FAILED)) {
            draft.markPending(pending.withNote("; until then it stays bound to what does not run any more"));
        }
    }

    private ProviderBinding binding(Dependency dependency, CopyDraft consumer) {
        CopyDraft provider = provider(dependency, consumer);
        if (provider == null) {
            ProviderBinding kept = bindingTo(dependency, consumer);
            if (kept != null && (draft.input.spec().isExclusive() || draft.data.hasStatus(dependency.target()))) {
                // A component that stops before it starts elsewhere has no running copy in the middle of a move. Keep
                // its old address, because a temporary address would restart the caller's pods needlessly.
                return kept;
            }
            return new ProviderBinding(dependency.target(), "", host(dependency, null, consumer), dependency.port());
        }
        ProviderBinding next = new ProviderBinding(
                dependency.target(), provider.cluster, host(dependency, provider, consumer), dependency.port());
        ProviderBinding now = bindingTo(dependency, consumer);
        return now != null && differsOnlyInDomain(now, next) && consumer.before != null && !consumer.changed()
                ? now
                : next;
    }

    /**
     * Whether two bindings differ only in the cluster domain, which earlier QONNECT versions appended to host names. A
     * copy is not rolled out for that difference alone.
     */
    private static boolean differsOnlyInDomain(ProviderBinding now, ProviderBinding next) {
        return now.cluster().equals(next.cluster())
                && now.port() == next.port()
                && now.host().equals(next.host() + ".cluster.local");
    }

    private String host(Dependency dependency, @Nullable CopyDraft provider, CopyDraft consumer) {
        ProviderBinding now = bindingTo(dependency, consumer);
        if (now != null && PlaceholderHostResolver.isClusterSetHost(now.host()) && isMovingIn(provider, consumer)) {
            return now.host();
        }
        PlanningContext context = draft.input.facts();
        return PlaceholderHostResolver.host(
                namespace,
                dependency.service(),
                context.network(consumer.cluster),
                provider == null ? null : context.network(provider.cluster));
    }

    /**
     * Whether the called component ({@code provider}) has moved into its caller's cluster while its old copy still
     * runs. The caller then keeps a host name that resolves to both copies. With the local host name, a crash of the
     * new copy would disconnect the caller until its next roll-out.
     */
    private boolean isMovingIn(@Nullable CopyDraft provider, CopyDraft consumer) {
        return provider != null
                && provider.cluster.equals(consumer.cluster)
                && draft.copiesOf(provider.slot()).stream()
                        .anyMatch(c -> c != provider && (c.is(CopyState.Serving) || c.is(CopyState.Draining)));
    }

    private @Nullable CopyDraft provider(Dependency dependency, CopyDraft consumer) {
        CopyDraft called = bound(dependency, consumer);
        Slot slot = ProviderSlots.of(draft, dependency.target(), consumer, called);
        CopyDraft bound = called != null && called.slot().equals(slot) ? called : null;
        CopyDraft target = draft.targetCopy(slot);
        boolean boundServes = bound != null && bound.is(CopyState.Serving);
        if (target != null && target.is(CopyState.Serving)) {
            boolean ready = draft.isConfirmed(target) || target == bound || !boundServes;
            return ready ? target : bound;
        }
        if (boundServes) {
            return bound;
        }
        CopyDraft serving = first(slot, CopyState.Serving);
        if (serving != null) {
            return serving;
        }
        if (target != null && target.is(CopyState.Preparing)) {
            return target;
        }
        CopyDraft starting = first(slot, CopyState.Preparing);
        if (starting != null) {
            return starting;
        }
        if (bound != null && bound.state().runs()) {
            return bound;
        }
        CopyDraft stranded = first(slot, CopyState.Stranded);
        return stranded == null ? first(slot, CopyState.Draining) : stranded;
    }

    private @Nullable CopyDraft bound(Dependency dependency, CopyDraft consumer) {
        ProviderBinding binding = bindingTo(dependency, consumer);
        String cluster = binding == null ? reportedProviders(consumer).get(dependency.target()) : binding.cluster();
        return cluster == null ? null : draft.copy(dependency.target(), cluster);
    }

    /** Returns whose addresses a copy has that was found running, as after a restore. Other addresses would restart its pods. */
    private Map<String, String> reportedProviders(CopyDraft consumer) {
        ObservedCopy found = consumer.before != null
                ? null
                : draft.input
                        .facts()
                        .observed(consumer.cluster, draft.input.application().component(consumer.component));
        return found == null ? Map.of() : found.providers();
    }

    private static @Nullable ProviderBinding bindingTo(Dependency dependency, CopyDraft consumer) {
        return consumer.bindings().stream()
                .filter(b -> b.provider().equals(dependency.target()))
                .findFirst()
                .orElse(null);
    }

    private @Nullable CopyDraft first(Slot slot, CopyState state) {
        return draft.copiesOf(slot).stream()
                .filter(c -> c.is(state) && ComponentData.hasData(draft, c))
                .findFirst()
                .orElse(null);
    }
}

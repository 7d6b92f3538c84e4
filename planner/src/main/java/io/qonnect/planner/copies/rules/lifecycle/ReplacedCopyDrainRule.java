package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.planner.connectivity.values.PlaceholderHostResolver;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CallReadiness;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes old copies out of use once their replacement serves and is Available. A Serving copy becomes Draining when
 * nothing calls it any more. A copy whose cluster was lost (Stranded) becomes Retired.
 *
 * <p>Copies in use are found as a garbage collector finds live objects: the search starts from the copies that stay and
 * follows their calls. Old copies that only call each other therefore drain together.
 *
 * <p>A caller that was Available but has not confirmed its latest command may still have old addresses, so it counts as
 * using every Serving copy of the components that it calls. An old copy is also in use while a caller's cluster reports
 * a route to it, or no working route to the replacement. Callers in other applications count too. Callers in a lost
 * cluster count for one progress deadline, because only that cluster's agent may be away.
 */
public final class ReplacedCopyDrainRule {
    private final DecisionDraft draft;
    private final Map<String, Set<CopyDraft>> calledFrom = new HashMap<>();

    /** The Serving copies that a successor can replace, which those of sites never are. */
    private final List<CopyDraft> serving;

    private ReplacedCopyDrainRule(DecisionDraft draft) {
        this.draft = draft;
        this.serving = draft.all().stream()
                .filter(copy -> copy.is(CopyState.Serving) && !copy.slot().isSite())
                .toList();
    }

    public static void apply(DecisionDraft draft) {
        ReplacedCopyDrainRule rule = new ReplacedCopyDrainRule(draft);
        List<CopyDraft> replaced =
                draft.all().stream().filter(rule::hasSuccessor).toList();
        if (replaced.isEmpty()) {
            return;
        }
        Set<CopyDraft> used = rule.used(copy -> !copy.slot().isSite());
        boolean hasSites = draft.all().stream().anyMatch(copy -> copy.slot().isSite());
        if (hasSites) {
            rule.used(copy -> true).stream().filter(rule::awaitsSites).forEach(used::add);
        }
        replaced.forEach(copy -> rule.drainOrRetire(copy, used));
    }

    /**
     * Whether an old copy still waits for the sites that call it. Among many sites, one is always broken or silent, so the wait ends
     * at the progress deadline. It begins when the sites are told to switch, however long the successor has been Available.
     */
    private boolean awaitsSites(CopyDraft old) {
        return hasSuccessor(old)
                && draft.input
                        .clocks()
                        .replacedSince(old.component, old.cluster)
                        .filter(since -> draft.triggers.hasPassed(
                                since + draft.input.limits().progressDeadline()))
                        .isEmpty();
    }

    private void drainOrRetire(CopyDraft copy, Set<CopyDraft> used) {
        String place = draft.target(copy.slot());
        if (copy.is(CopyState.Stranded)) {
            copy.transitionTo(CopyState.Retired, "its replacement serves in " + place);
            draft.addCause(DecisionCause.CopyReported, copy.component + " serves in " + place);
        } else if (copy.is(CopyState.Serving) && !used.contains(copy)) {
            copy.transitionTo(CopyState.Draining, succeededBy(copy.component, place));
            draft.addCause(DecisionCause.CopyReported, copy.component + " serves in " + place);
        }
    }

    /**
     * Returns the message that explains why a copy starts to drain. If callers use a host name that all clusters share,
     * the message adds that this name also resolves to the old copy until the old copy is gone.
     */
    private String succeededBy(String component, @Nullable String place) {
        List<ProviderBinding> uses = draft.all().stream()
                .filter(c -> c.is(CopyState.Serving) || c.is(CopyState.Preparing))
                .flatMap(c -> c.bindings().stream())
                .filter(b -> b.provider().equals(component))
                .toList();
        String shared = uses.stream()
                .map(ProviderBinding::host)
                .filter(PlaceholderHostResolver::isClusterSetHost)
                .findFirst()
                .orElse(null);
        if (shared != null) {
            return "the copy in " + place + " serves; " + shared + " leads to both until this one is gone";
        }
        boolean all = !uses.isEmpty() && uses.stream().allMatch(b -> b.cluster().equals(place));
        return all ? "every consumer uses the copy in " + place : "the copy in " + place + " serves in its place";
    }

    /** Whether another copy of the same component is Serving and reported Available in the chosen cluster. */
    private boolean hasSuccessor(CopyDraft copy) {
        CopyDraft target = draft.targetCopy(copy.slot());
        return target != null
                && target != copy
                && target.is(CopyState.Serving)
                && draft.isConfirmed(target)
                && draft.isReachable(target);
    }

    /** Returns the copies that are in use, by the calls of those staying copies for which a test holds. */
    private Set<CopyDraft> used(Predicate<CopyDraft> counts) {
        Set<CopyDraft> used = new LinkedHashSet<>();
        Deque<CopyDraft> next = new ArrayDeque<>();
        for (CopyDraft copy : draft.all()) {
            boolean works = copy.is(CopyState.Serving) || copy.is(CopyState.Preparing) || wasJustStranded(copy);
            if (works && !draft.isDone(copy.slot()) && !hasSuccessor(copy) && counts.test(copy)) {
                next.add(copy);
            }
        }
        for (String cluster : CallReadiness.possibleExternalCallerClusters(draft)) {
            for (CopyDraft provider : calledFrom(cluster)) {
                if (used.add(provider)) {
                    next.add(provider);
                }
                if (hasSuccessor(provider)) {
                    // check again later: if the calling cluster is lost and has no copy of this application, nothing
                    // else triggers a planning step
                    draft.triggers.wakeAt(
                            draft.input.facts().nanos() + draft.input.limits().progressDeadline());
                }
            }
        }
        while (!next.isEmpty()) {
            CopyDraft consumer = next.remove();
            if (draft.isReachable(consumer) || consumer.is(CopyState.Stranded)) {
                for (CopyDraft provider : uses(consumer)) {
                    if (used.add(provider)) {
                        next.add(provider);
                    }
                }
            }
        }
        return used;
    }

    /** Whether a copy has been Stranded for less than the progress deadline. If so, schedules a planning step for its end. */
    private boolean wasJustStranded(CopyDraft copy) {
        if (!copy.is(CopyState.Stranded)) {
            return false;
        }
        long since = copy.before != null && copy.before.state() == CopyState.Stranded
                ? draft.input.clocks().since(copy.before)
                : draft.input.facts().nanos();
        return !draft.triggers.hasPassed(since + draft.input.limits().progressDeadline());
    }

    private Set<CopyDraft> uses(CopyDraft consumer) {
        Set<CopyDraft> uses = new LinkedHashSet<>();
        boolean mayUseAny = !draft.isConfirmed(consumer) && draft.wasAvailable(consumer);
        for (CopyDraft copy : serving) {
            boolean bound = consumer.isBoundTo(copy);
            boolean consumed =
                    consumer.bindings().stream().anyMatch(b -> b.provider().equals(copy.component));
            if (bound || (mayUseAny && consumed)) {
                uses.add(copy);
            }
        }
        uses.addAll(calledFrom.computeIfAbsent(consumer.cluster, this::calledFrom));
        return uses;
    }

    /**
     * Returns the Serving copies that callers in a cluster depend on: their calls are routed to the copy, or do not
     * reach its replacement yet.
     */
    private Set<CopyDraft> calledFrom(String cluster) {
        Set<CopyDraft> called = new LinkedHashSet<>();
        for (ServiceRoute route : draft.input.facts().routes(cluster, draft.input.application())) {
            if (!CallReadiness.canSwitch(draft, route)) {
                continue;
            }
            for (CopyDraft copy : serving) {
                CopyDraft target = draft.targetCopy(copy.slot());
                if (copy.component.equals(route.component())
                        && (copy.cluster.equals(route.cluster())
                                || (target != null
                                        && hasSuccessor(copy)
                                        && CallReadiness.needs(draft, cluster, copy, target)
                                                .isPresent()))) {
                    called.add(copy);
                }
            }
        }
        return called;
    }
}

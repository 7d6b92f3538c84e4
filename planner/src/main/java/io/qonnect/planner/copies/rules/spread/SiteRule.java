package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CallReadiness;
import io.qonnect.planner.copies.facts.ClusterLabels;
import io.qonnect.planner.copies.facts.MeshPlacement;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.qos.filter.RejectionCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a component with {@code clusters: All} a slot at each of its sites, and stops its copies elsewhere. A stopped copy
 * leaves its claims. While no cluster matches, nothing is stopped, as for any wish that fits nowhere.
 * The {@link LeavingSites} are left to the roll-out.
 */
public final class SiteRule {
    private final DecisionDraft draft;
    private final PlanningContext facts;
    private final ComponentSpec component;
    private final String name;
    private final List<Slot> sites = new ArrayList<>();

    private SiteRule(DecisionDraft draft, ComponentSpec component) {
        this.draft = draft;
        this.facts = draft.input.facts();
        this.component = component;
        this.name = component.name();
    }

    public static void apply(DecisionDraft draft) {
        draft.input.spec().components().stream()
                .filter(ComponentSpec::runsAtAllSites)
                .forEach(component -> new SiteRule(draft, component).assignSites());
    }

    private void assignSites() {
        draft.triggers.await(AwaitedChange.CLUSTER_ATTRIBUTES);
        // sites have no choices, and their reasons to be pending are derived anew
        draft.forgetComponents(name::equals);
        List<String> matching = facts.registered().stream()
                .filter(cluster -> Sites.matches(draft, component, cluster))
                .toList();
        matching.forEach(this::considerSite);

        Set<String> matched = Set.copyOf(matching);
        LeavingSites leaving = new LeavingSites(draft, component);
        boolean served = sites.stream().anyMatch(draft::serves);
        for (CopyDraft copy : draft.copiesInAllSlots(name)) {
            if (!matched.contains(copy.cluster)
                    && copy.state().runs()
                    && !(copy.slot().isSite() && leaving.contains(copy.cluster))) {
                considerOther(copy, !matching.isEmpty(), served);
            }
        }
        draft.input.strays().stream()
                .filter(stray -> stray.component().equals(name) && !leaving.contains(stray.cluster()))
                .forEach(stray -> considerStray(stray.cluster()));
        if (matching.isEmpty()) {
            draft.markPending(Slot.first(name), RejectionCode.NOT_IN_AFFINITY.text(), describeLackOfSites());
        }
        draft.slots.set(name, sites.stream().sorted().toList());
    }

    private String describeLackOfSites() {
        List<String> absent = component.affinity().matchLabels().entrySet().stream()
                .filter(label -> facts.registered().stream()
                        .flatMap(cluster -> facts.attributes(cluster).stream())
                        .noneMatch(cluster -> cluster.labels().entrySet().contains(label)))
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList();
        long running = draft.copiesInAllSlots(name).stream()
                .filter(copy -> copy.state().runs())
                .count();
        String copies = running == 1 ? "; 1 copy stays." : "; " + running + " copies stay.";
        return name + " has no site: no cluster "
                + (absent.isEmpty() ? "matches its tier and clusterAffinity" : "has " + String.join(" or ", absent))
                + (running == 0 ? "." : copies);
    }

    private void considerSite(String cluster) {
        Slot site = Slot.site(name, cluster);
        CopyDraft copy = draft.copy(name, cluster);
        if (copy != null && copy.state().runs()) {
            copy.assignToSite();
            stopIfDrained(copy);
        } else if (copy != null) {
            copy.assignTo(site);
        }
        boolean runs = copy != null && copy.state().runs();
        Optional<PendingComponent> obstacle = runs ? Optional.empty() : obstacleTo(site, cluster);
        obstacle.ifPresent(pending -> {
            draft.markPending(pending);
            draft.triggers.await(AwaitedChange.of(cluster));
        });
        if (obstacle.isEmpty()) {
            sites.add(site);
            if (copy == null) {
                draft.addCause(DecisionCause.CapacityFreed, cluster + " is a site of " + name);
            } else {
                // each site runs its own CronJobs, also those that an unfinished move has suspended
                List.copyOf(copy.suspended()).forEach(cronJob -> copy.resume(cronJob, null));
            }
        }
    }

    /** Stops a copy whose cluster is being drained or is no longer registered. A pause holds all but a forced drain. */
    private void stopIfDrained(CopyDraft copy) {
        facts.leaving(copy.cluster)
                .filter(reason -> draft.input.pause() == null || facts.forced(copy.cluster))
                .ifPresent(reason -> stop(copy, DecisionCause.ClusterDrained, reason.text()));
    }

    /** Returns why a site gets no new copy. A copy that runs there without a decision, as after a restore, is taken in any case, unless the site is being drained. */
    private Optional<PendingComponent> obstacleTo(Slot site, String cluster) {
        if (facts.leaving(cluster).isEmpty() && draft.input.strays().contains(new StrayCopy(name, cluster))) {
            return Optional.empty();
        }
        ExclusionReason closed = facts.closed(cluster);
        if (closed != null && closed.code().equals(RejectionCode.CORDONED.text())) {
            return Optional.of(pending(site, closed.code(), closed.text()));
        }
        if (facts.silence(cluster) == null) {
            return Optional.of(pending(site, RejectionCode.NOT_READY.text(), cluster + " has never sent a heartbeat"));
        }
        return draft.triggers.hasPassed(facts.siblingsAllowedFrom())
                ? MeshPlacement.obstacleAtSite(draft, component, cluster)
                        .map(obstacle -> pending(site, obstacle.code(), obstacle.text()))
                : Optional.of(PendingComponent.spreadAwaited(site));
    }

    private PendingComponent pending(Slot site, String code, String why) {
        return PendingComponent.of(site, Map.of(code, 1), why + ", so " + name + " does not start there.");
    }

    /**
     * Handles a running copy in a cluster that does not match. A former site keeps its copy until it is certain to be none, and
     * during a pause. A copy from before the component had sites stays until a site serves and no site calls that copy.
     *
     * @param hasSites whether any cluster matches
     * @param served whether a site serves
     */
    private void considerOther(CopyDraft copy, boolean hasSites, boolean served) {
        boolean wasSite = copy.slot().isSite();
        if (facts.forgotten(copy.cluster)) {
            stop(copy, DecisionCause.ClusterDrained, copy.cluster + " is gone for good");
        } else if (wasSite || served) {
            stopIfDrained(copy);
        }
        if (!copy.state().runs() || !hasSites) {
            return;
        }
        boolean dispensable = wasSite || (served && !isCalledBySites(copy));
        if (dispensable && draft.input.pause() == null && Sites.isRuledOut(draft, component, copy.cluster)) {
            stop(copy, DecisionCause.ConstraintBroken, copy.cluster + " is no site of " + name);
        } else if (wasSite && copy.generation() == draft.input.wish().generation()) {
            // without a slot, a copy gets no version that is not meant for its cluster
            sites.add(copy.slot());
        }
    }

    /** Asks for a declaration where a copy runs without a decision, and may have matched by labels that its nodes have lost. */
    private void considerStray(String cluster) {
        if (draft.copy(name, cluster) == null
                && Sites.lacksOnlyUndeclaredLabels(draft, component, cluster)
                && ClusterLabels.areSettled(draft, cluster)) {
            draft.markPending(
                    Slot.site(name, cluster),
                    RejectionCode.NOT_IN_AFFINITY.text(),
                    cluster + " runs " + name
                            + " without the labels of its clusterAffinity, so the copy is left as it is. Declare the labels to manage it, or other values to end it.");
        }
    }

    /** Whether a site that is online reports a route to a copy, as the site does until its own copy serves. */
    private boolean isCalledBySites(CopyDraft copy) {
        return draft.all().stream()
                .filter(caller -> caller.slot().isSite() && caller.state().runs() && draft.isReachable(caller))
                .flatMap(caller -> facts.routes(caller.cluster, draft.input.application()).stream())
                .anyMatch(route -> route.component().equals(name)
                        && route.cluster().equals(copy.cluster)
                        && CallReadiness.canSwitch(draft, route));
    }

    private void stop(CopyDraft copy, DecisionCause cause, String why) {
        copy.transitionTo(CopyState.Retired, why);
        draft.addCause(cause, why);
    }
}

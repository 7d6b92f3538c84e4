package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.qos.filter.RejectionCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a component with {@code clusters: All} a slot at each of its sites, and stops its copies elsewhere. A stopped copy
 * leaves its claims. While no cluster matches, nothing is stopped, as for any wish that fits nowhere.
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
        draft.forgetComponents(name::equals);
        List<String> matching = facts.registered().stream()
                .filter(cluster -> Sites.matches(draft, component, cluster))
                .toList();
        matching.forEach(this::considerSite);
        if (matching.isEmpty()) {
            draft.markPending(
                    Slot.first(name),
                    RejectionCode.NOT_IN_AFFINITY.text(),
                    name + " has no site: no cluster has its tier and the labels of its clusterAffinity.");
        }
        Set<String> matched = Set.copyOf(matching);
        boolean served = sites.stream().anyMatch(draft::serves);
        for (CopyDraft copy : draft.copiesInAllSlots(name)) {
            if (!matched.contains(copy.cluster) && copy.state().runs()) {
                considerOther(copy, !matching.isEmpty(), served);
            }
        }
        draft.slots.set(name, sites.stream().sorted().toList());
    }

    private void considerSite(String cluster) {
        Slot site = Slot.site(name, cluster);
        CopyDraft copy = draft.copy(name, cluster);
        if (copy != null && copy.state().runs()) {
            keepOrDrain(copy);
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
            }
        }
    }

    /** Makes a running copy that of its site, and stops the copy if the site is being drained. A pause holds all but a forced drain. */
    private void keepOrDrain(CopyDraft copy) {
        copy.assignTo(Slot.site(name, copy.cluster));
        if (copy.is(CopyState.Stranded) || copy.is(CopyState.Draining)) {
            copy.transitionTo(CopyState.Serving, copy.cluster + " is one of its sites");
        }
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
                ? Optional.empty()
                : Optional.of(PendingComponent.spreadAwaited(site));
    }

    private PendingComponent pending(Slot site, String code, String why) {
        return new PendingComponent(site, Map.of(code, 1), why + ", so " + name + " does not start there.");
    }

    /**
     * Handles a copy in a cluster that does not match. A copy from before the component had sites stays until a site serves.
     *
     * @param hasSites whether any cluster matches
     */
    private void considerOther(CopyDraft copy, boolean hasSites, boolean served) {
        Optional<LeaveReason> leaving = facts.leaving(copy.cluster);
        if (leaving.isPresent() || facts.forgotten(copy.cluster)) {
            stop(
                    copy,
                    DecisionCause.ClusterDrained,
                    leaving.map(LeaveReason::text).orElse(copy.cluster + " is gone for good"));
        } else if (hasSites && !Sites.isRuledOut(draft, component, copy.cluster)) {
            keepOrDrain(copy);
            sites.add(copy.slot());
        } else if (hasSites && (served || copy.slot().isSite())) {
            stop(copy, DecisionCause.ConstraintBroken, copy.cluster + " is no site of " + name);
        }
    }

    private void stop(CopyDraft copy, DecisionCause cause, String why) {
        copy.transitionTo(CopyState.Retired, why);
        draft.addCause(cause, why);
    }
}

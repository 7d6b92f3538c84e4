package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.copies.data.ObjectHandoverCheck;
import io.qonnect.planner.copies.failure.CallerFailureClassifier;
import io.qonnect.planner.copies.failure.MissingKindFailureClassifier;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.RemainingCapacity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The next decision of one application, modified by one planning rule after the other. */
public final class DecisionDraft {
    public final PlanningInput input;
    public final Map<String, ClusterChoice> choices = new TreeMap<>();
    public final Map<String, PendingComponent> pending = new TreeMap<>();

    /** Failure reasons in this generation, keyed by component and then by cluster. */
    public final Map<String, Map<String, String>> failures = new TreeMap<>();

    /** Components whose serving copy broke and was not repaired in time, with the reason. They move if they can. */
    public final Map<String, String> servingFailures = new TreeMap<>();

    /**
     * Clusters that cannot take a component, by component. A score sheet lists only the best clusters, so a new sheet
     * is requested that leaves these out.
     */
    public final Map<String, Set<String>> full = new TreeMap<>();

    /** Clusters that hold the data of components with volume claims, by component. */
    public final Map<String, String> homes = new TreeMap<>();

    /**
     * Components that stay in their cluster in this decision, because they were found running there or take over
     * objects there.
     */
    public final Set<String> adopted = new TreeSet<>();

    /**
     * Components that were placed from scratch in this step, so that their whole request is already deducted from the
     * capacity.
     */
    public final Set<String> newlyPlaced = new TreeSet<>();

    /**
     * Components that must stay where they are, because the newest application version would give one component volume
     * claims from several clusters. Their entries in {@link #homes} are kept too.
     */
    public final Set<String> heldUpByData = new TreeSet<>();

    /** Moves that test whether a component that missed its service level does better elsewhere, by component. */
    public final Map<String, TrialMove> trials = new TreeMap<>();

    /** Moves that are requested in this step because of missed service levels, by component. */
    public final Map<String, ServiceLevelMoveRequest> departures = new TreeMap<>();

    public final ObjectOwnershipTracker objects;

    /** Copies of this step that take over the pods of a copy that was Available. */
    private final Set<CopyDraft> availableSuccessors = new HashSet<>();

    private final Map<String, Map<String, CopyDraft>> copies = new TreeMap<>();
    private final Map<String, RetainedVolumeClaims> kept = new TreeMap<>();
    private final Map<String, PendingComponent> leftAlone = new TreeMap<>();
    private final Set<String> atFault = new TreeSet<>();
    private final Map<DecisionCause, String> causes = new EnumMap<>(DecisionCause.class);
    private final TreeSet<String> waitsFor = new TreeSet<>();
    private final TreeSet<String> silences = new TreeSet<>();
    private final TreeSet<String> mayStay = new TreeSet<>();
    private final Set<MoveQueueKey> permits = new TreeSet<>();
    private @Nullable CallGraph calls;
    private long wake = Long.MAX_VALUE;

    /** Capacity of the clusters, minus what this step has assigned already. */
    public final RemainingCapacity remainingCapacity;

    public DecisionDraft(PlanningInput input) {
        this.input = input;
        objects = new ObjectOwnershipTracker(input);
        boolean exclusive = !input.wish().deleted() && input.spec().isExclusive();
        remainingCapacity = new RemainingCapacity(
                new ApplicationClusterAvailability(input.application(), exclusive, input.facts()), this::oldCopy);
        Decision current = input.current();
        if (current != null) {
            current.copies().forEach(c -> put(new CopyDraft(c)));
            current.kept().forEach(this::keep);
            homes.putAll(current.homes());
            trials.putAll(input.wish().deleted() ? Map.of() : current.trials());
            current.choices().forEach(c -> choices.put(c.component(), c));
            current.pending().forEach(p -> pending.put(p.component(), p));
            if (!input.newGeneration() && !input.resumed()) {
                pending.forEach((component, p) -> {
                    if (p.has(PendingComponent.REPEATEDLY_FAILED)) {
                        leftAlone.put(component, p);
                    }
                });
                addFailures(current.failures());
            }
        }
        addFailures(input.failures());
        clearProviderFailures();
    }

    /**
     * Clears failures that were blamed on a called component when its caller was the broken one, so that the called
     * component may be tried again. See {@link CallerFailureClassifier}.
     */
    private void clearProviderFailures() {
        failures.forEach((component, places) -> {
            if (places.values().removeIf(failure -> CallerFailureClassifier.isOver(this, failure))) {
                leftAlone.remove(component);
            }
        });
        failures.values().removeIf(Map::isEmpty);
    }

    /**
     * Returns the capacity that a component's old pods still occupy in a cluster; null = none. Old pods are those of a
     * copy that is being replaced or whose cluster was lost. A new version in that cluster needs capacity only for what
     * it requests beyond them.
     */
    private @Nullable CurrentPlacement oldCopy(String cluster, String component) {
        CopyDraft copy = copy(component, cluster);
        if (copy == null || (isTarget(copy) && !copy.is(CopyState.Stranded)) || !hasPods(copy)) {
            return null;
        }
        return placementOf(copy);
    }

    private CurrentPlacement placementOf(CopyDraft copy) {
        ComponentSize holds = allocatedSize(copy);
        return new CurrentPlacement(copy.cluster, holds.request(), holds.replicas(), false, true, null);
    }

    /**
     * Reserves the additional capacity that a copy needs for the component's new request. Returns whether its cluster
     * has that capacity.
     */
    public boolean grow(CopyDraft copy, ComponentSpec component) {
        CurrentPlacement place = placementOf(copy);
        if (remainingCapacity.growthRejection(place, component) != null) {
            return false;
        }
        remainingCapacity.grow(copy.cluster, place.request(), component);
        return true;
    }

    /**
     * Whether the pods of a copy count as occupying nodes. The pods in a lost cluster (Stranded) count unless the
     * application is exclusive, in which case the cluster's watchdog stops them. A Preparing copy counts only if it is
     * kept for objects that it has taken over.
     */
    private boolean hasPods(CopyDraft copy) {
        return copy.is(CopyState.Serving)
                || copy.is(CopyState.Draining)
                || (copy.is(CopyState.Stranded) && !input.spec().isExclusive())
                || (copy.is(CopyState.Preparing) && ObjectHandoverCheck.isIndispensable(this, copy));
    }

    private void addFailures(Map<String, Map<String, String>> known) {
        known.forEach((component, places) -> places.forEach((cluster, reason) -> {
            if (!MissingKindFailureClassifier.isOver(this, cluster, reason)) {
                addFailure(component, cluster, reason);
            }
        }));
    }

    /** Adds a copy, which takes over any volume claims that its component left on that cluster. */
    public void put(CopyDraft copy) {
        kept.remove(place(copy.component, copy.cluster));
        copies.computeIfAbsent(copy.component, c -> new TreeMap<>()).put(copy.cluster, copy);
    }

    /** Returns the call graph of the newest application version. */
    public CallGraph calls() {
        if (calls == null) {
            calls = new CallGraph(input.spec());
        }
        return calls;
    }

    public void forget(CopyDraft copy) {
        Map<String, CopyDraft> byCluster = copies.get(copy.component);
        if (byCluster != null) {
            byCluster.remove(copy.cluster);
        }
    }

    /** Records volume claims that stay on a cluster without a copy. */
    public void keep(RetainedVolumeClaims claims) {
        kept.put(place(claims.component(), claims.cluster()), claims);
    }

    /** Returns volume claims left on clusters, ordered by component, then cluster. */
    public List<RetainedVolumeClaims> kept() {
        return List.copyOf(kept.values());
    }

    public void forgetKept(Predicate<RetainedVolumeClaims> gone) {
        kept.values().removeIf(gone);
    }

    private static String place(String component, String cluster) {
        return component + "/" + cluster;
    }

    public @Nullable CopyDraft copy(String component, String cluster) {
        return copies.getOrDefault(component, Map.of()).get(cluster);
    }

    /** Returns the copies of a component, ordered by cluster. */
    public Collection<CopyDraft> copiesOf(String component) {
        return List.copyOf(copies.getOrDefault(component, Map.of()).values());
    }

    /** Returns all copies, ordered by component, then cluster. */
    public List<CopyDraft> all() {
        List<CopyDraft> all = new ArrayList<>();
        copies.values().forEach(byCluster -> all.addAll(byCluster.values()));
        return all;
    }

    /** Returns the cluster chosen for a component; null = none yet. */
    public @Nullable String target(String component) {
        ClusterChoice choice = choices.get(component);
        return choice == null ? null : choice.cluster();
    }

    /** Whether the component consists of Jobs that have all completed, so that it must not start again. */
    public boolean isDone(String component) {
        ClusterChoice choice = choices.get(component);
        return choice != null && choice.done() != null;
    }

    /**
     * Sets the cluster chosen for a component, with its score ({@code total}) and the reasons. If the cluster is
     * unchanged, a component whose Jobs have completed stays marked as done.
     */
    public void chooseCluster(String component, String cluster, double total, List<String> why) {
        ClusterChoice before = choices.get(component);
        RetainedVolumeClaims left = kept.get(place(component, cluster));
        List<String> reasons = new ArrayList<>(why);
        if (left != null) {
            reasons.add("It finds the data there that it left, in its claims: " + left.claims());
        }
        ClusterChoice next = new ClusterChoice(component, cluster, target(component), total, reasons);
        choices.put(
                component, before != null && before.cluster().equals(cluster) ? next.withDone(before.done()) : next);
    }

    /** Returns the copy on the cluster chosen for its component; null = none. */
    public @Nullable CopyDraft targetCopy(String component) {
        String target = target(component);
        return target == null ? null : copy(component, target);
    }

    public boolean isTarget(CopyDraft copy) {
        return copy.cluster.equals(target(copy.component));
    }

    public boolean reachable(CopyDraft copy) {
        return input.facts().state(copy.cluster).reachable();
    }

    public boolean hasHeartbeats(CopyDraft copy) {
        return input.facts().state(copy.cluster).receivesHeartbeats();
    }

    /** Whether the copy is reported Available for its latest command, and gets no new command in this step. */
    public boolean confirmed(CopyDraft copy) {
        return copy.before != null && !copy.changed() && input.available(copy.before);
    }

    /**
     * Whether a copy has been Available without interruption for the given duration, on a cluster that sent heartbeats
     * all the time. If the copy has been Available for less time, schedules a planning step for when the duration is
     * reached.
     */
    public boolean hasBeenAvailableFor(CopyDraft copy, long nanos) {
        Long since = copy.before == null || !confirmed(copy) ? null : input.availableSince(copy.before);
        if (since == null) {
            return false;
        }
        boolean lasted = input.facts().nanos() >= since + nanos;
        if (!lasted) {
            wakeAt(since + nanos);
        }
        return lasted;
    }

    /** Whether a copy of the component serves and its last report says Available. */
    public boolean serves(String component) {
        return copiesOf(component).stream().anyMatch(c -> c.is(CopyState.Serving) && confirmed(c));
    }

    /**
     * Whether the copy is reported Available for its latest command, or has at least some ready pods for that command,
     * as during a roll-out.
     */
    public boolean hasReadyPods(CopyDraft copy) {
        ObservedCopy observed =
                copy.before == null || copy.changed() || !hasHeartbeats(copy) ? null : input.seen(copy.before);
        return confirmed(copy) || (observed != null && observed.present() && observed.ready() > 0);
    }

    /** Whether the copy is reported as failed or blocked, or has missed its start deadline. */
    public boolean failing(CopyDraft copy) {
        return copy.before != null && input.failing(copy.before) != null;
    }

    /**
     * Whether the cluster reports the copy as not Available, or has not reported on the copy's latest command. A
     * missing report counts as unhealthy because the command may never be sent: once a newer application version
     * exists, the lead cannot render commands for the older version.
     */
    public boolean isUnhealthy(CopyDraft copy) {
        ObservedCopy observed = copy.before == null ? null : input.seen(copy.before);
        return observed == null || (observed.present() && observed.condition() != CopyCondition.Available);
    }

    public void addFailure(String component, String cluster, String reason) {
        failures.computeIfAbsent(component, c -> new TreeMap<>()).putIfAbsent(cluster, reason);
    }

    /** Marks a component that failed because of its own image or manifest: no other cluster is tried. */
    public void markAtFault(String component) {
        atFault.add(component);
    }

    public Map<String, String> failuresOf(String component) {
        return failures.getOrDefault(component, Map.of());
    }

    /**
     * Whether no further clusters are tried for the component. That is so if it failed in too many clusters, if its own
     * image or manifest is at fault, or if an earlier decision already stopped the retries.
     */
    public boolean exhausted(String component) {
        return MissingKindFailureClassifier.countOtherFailures(failuresOf(component))
                        >= input.limits().attempts()
                || leftAlone.containsKey(component)
                || atFault.contains(component);
    }

    /** Returns the record with which an earlier decision stopped retrying the component; null = none. */
    public @Nullable PendingComponent abandonedPending(String component) {
        return leftAlone.get(component);
    }

    public void addCause(DecisionCause cause, String detail) {
        causes.putIfAbsent(cause, detail);
    }

    public Map<DecisionCause, String> causes() {
        return causes;
    }

    /** Requests another planning step when one of these clusters has more capacity or accepts copies again. */
    public void waitFor(Collection<String> clusters) {
        waitsFor.addAll(clusters);
    }

    public Set<String> waitsFor() {
        return waitsFor;
    }

    /**
     * Requests another planning step once the cluster's reports topic is read to the end. Only then is it certain that
     * the cluster sent no heartbeat, and that this process is not just lagging.
     */
    public void confirmSilence(String cluster) {
        silences.add(cluster);
    }

    public Set<String> silences() {
        return silences;
    }

    /**
     * Allows a component that fits nowhere else to stay in its present cluster, so that the newest application version
     * takes effect in that cluster.
     */
    public void allowStay(String component) {
        mayStay.add(component);
    }

    public boolean staysForNow(String component) {
        return mayStay.contains(component);
    }

    /**
     * Whether the application may start a move to the destination now, for the given reason. If not, requests another
     * planning step for when fewer copies are starting in the destination.
     */
    public boolean hasMovePermit(MoveReason reason, String destination) {
        MoveQueueKey permit = new MoveQueueKey(reason, destination);
        boolean may = input.facts().mayMove(input.application(), permit);
        if (!may) {
            permits.add(permit);
        }
        return may;
    }

    public Set<MoveQueueKey> waitsForMovePermits() {
        return permits;
    }

    /** Requests another planning step no later than the given monotonic time. */
    public void wakeAt(long nanos) {
        wake = Math.min(wake, nanos);
    }

    public long wake() {
        return wake;
    }

    /** Marks a new copy as previously Available if it takes over the pods of an Available copy, {@code donor}. */
    public void inheritAvailability(CopyDraft successor, CopyDraft donor) {
        if (donor.before != null && (input.lastAvailable(donor.before) || donor.before.wasAvailable())) {
            availableSuccessors.add(successor);
        }
    }

    /** Whether the copy was Available before its latest command, including a command that this step gives it. */
    public boolean wasAvailable(CopyDraft copy) {
        Copy before = copy.before;
        if (before == null) {
            return availableSuccessors.contains(copy);
        }
        return copy.changed()
                ? input.lastAvailable(before) || (before.wasAvailable() && input.failing(before) == null)
                : before.wasAvailable();
    }

    /**
     * Returns the replicas and resources that the cluster actually runs for a copy. For example, after a decision
     * scales a copy from 5 replicas to 2, the result has 5 replicas until the cluster reports on that command. The
     * report may never come, because the command is not sent if a newer application version arrives first.
     */
    private ComponentSize runningSize(CopyDraft copy) {
        Copy before = copy.before;
        if (before == null || !before.state().runs()) {
            return copy.desiredSize();
        }
        ComponentSize previousSize = before.had();
        return previousSize == null || input.seen(before) != null ? before.extent() : previousSize;
    }

    /**
     * Returns the replicas and resources that a copy may use without a capacity check: the larger of what is reserved
     * and what is running.
     */
    public ComponentSize allocatedSize(CopyDraft copy) {
        return copy.desiredSize().maxWith(runningSize(copy));
    }

    public List<Copy> finish(Stamp stamp) {
        return all().stream()
                .map(c -> c.finish(stamp, wasAvailable(c), runningSize(c)))
                .toList();
    }
}

package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.decision.UndeclaredCopy;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.connectivity.CallGraph;
import io.qonnect.planner.copies.input.ApplicationClusterAvailability;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.selection.CurrentPlacement;
import io.qonnect.planner.selection.RemainingCapacity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The next decision of one application, which one planning rule after the other changes. The draft and its parts keep
 * their collections to themselves, so every change goes through a method that is named for it.
 */
public final class DecisionDraft {
    public final PlanningInput input;
    public final ObjectOwnershipTracker objects;
    public final SlotPlan slots;
    public final DataLocations data;
    public final FailureLog failures;
    public final TrialLog trials;
    public final ReplanTriggers triggers;

    /** Capacity of the clusters, minus what this step has assigned already. */
    public final RemainingCapacity remainingCapacity;

    private final Map<Slot, ClusterChoice> choices = new TreeMap<>();
    private final Map<Slot, PendingComponent> pending = new TreeMap<>();
    private final Map<String, Set<String>> fullClusters = new TreeMap<>();
    private final Map<DecisionCause, String> causes = new EnumMap<>(DecisionCause.class);
    private final Set<Slot> settled = new TreeSet<>();
    private final Set<Slot> newlyPlaced = new TreeSet<>();
    private final Set<Slot> offered = new TreeSet<>();

    /** Copies of this step that take over the pods of a copy that was Available. */
    private final Set<CopyDraft> availableSuccessors = new HashSet<>();

    private final Map<String, Map<String, CopyDraft>> copies = new TreeMap<>();
    private final Set<Slot> mayStay = new TreeSet<>();
    private final Map<String, JobRun> runs = new TreeMap<>();
    private @Nullable CallGraph calls;
    private @Nullable Rollout rollout;
    private @Nullable HookRun hooks;
    private List<MeasuredTraffic> traffic = List.of();
    private List<UndeclaredCopy> undeclared = List.of();

    public DecisionDraft(PlanningInput input) {
        this.input = input;
        Decision current = input.current();
        objects = new ObjectOwnershipTracker(input);
        slots = new SlotPlan(input, objects);
        data = new DataLocations(current);
        triggers = new ReplanTriggers(input);
        failures = new FailureLog(input, triggers);
        trials = new TrialLog(
                current == null || input.wish().deleted() ? Map.of() : current.trials(),
                step -> causes.putIfAbsent(DecisionCause.ServiceLevel, step));

        remainingCapacity = new RemainingCapacity(ApplicationClusterAvailability.of(input), this::oldCopy);
        if (current != null) {
            current.copies().forEach(copy -> index(new CopyDraft(copy)));
            current.choices().forEach(this::setChoice);
            current.pending().forEach(this::markPending);
            undeclared = current.undeclared();
            rollout = current.rollout();
            hooks = current.hooks();
            runs.putAll(current.runs());
        }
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

    /** Whether a copy's cluster has the additional capacity for the component's new request. */
    public boolean canGrow(CopyDraft copy, ComponentSpec component) {
        return remainingCapacity.growthRejection(placementOf(copy), component) == null;
    }

    /** Reserves the additional capacity that a copy needs for the component's new request. */
    public void grow(CopyDraft copy, ComponentSpec component) {
        remainingCapacity.grow(copy.cluster, allocatedSize(copy).request(), component);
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
                || (copy.is(CopyState.Preparing) && isIndispensable(copy));
    }

    /** Adds a copy, which takes over any volume claims that its component left on that cluster. */
    public void put(CopyDraft copy) {
        data.forgetKept(claims ->
                claims.component().equals(copy.component) && claims.cluster().equals(copy.cluster));
        index(copy);
    }

    private void index(CopyDraft copy) {
        copies.computeIfAbsent(copy.component, c -> new TreeMap<>()).put(copy.cluster, copy);
    }

    /** Returns the call graph of the newest wish. */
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

    public @Nullable CopyDraft copy(String component, String cluster) {
        return copies.getOrDefault(component, Map.of()).get(cluster);
    }

    public boolean hasCopy(String component, String cluster, CopyState state) {
        CopyDraft copy = copy(component, cluster);
        return copy != null && copy.is(state);
    }

    /** Returns the copies in a slot, ordered by cluster. */
    public List<CopyDraft> copiesOf(Slot slot) {
        String site = slot.site();
        Stream<CopyDraft> possible = site == null
                ? copiesInAllSlots(slot.component()).stream()
                : Stream.ofNullable(copy(slot.component(), site));
        return possible.filter(copy -> copy.slot().equals(slot)).toList();
    }

    /** Returns the copies of a component, ordered by cluster. A rule about one slot needs {@link #copiesOf} instead. */
    public List<CopyDraft> copiesInAllSlots(String component) {
        return List.copyOf(copies.getOrDefault(component, Map.of()).values());
    }

    /** Starts a Preparing copy in a slot, with the version of that slot. */
    public CopyDraft start(Slot slot, String cluster, String reason) {
        CopyDraft copy = new CopyDraft(slots.spec(slot), cluster, slots.generation(slot), reason);
        copy.assignTo(slot);
        put(copy);
        return copy;
    }

    /** Gives a cluster where a component does not run a task for its data, which a Retired copy carries. */
    public void assignDataTask(String component, String cluster, DataTask task, String reason) {
        CopyDraft copy = copy(component, cluster);
        if (copy == null) {
            copy = new CopyDraft(new StrayCopy(component, cluster), input.wish().generation(), reason, false);
            put(copy);
        }
        copy.transitionTo(CopyState.Retired, reason);
        copy.setDataTask(task);
    }

    /** Returns the other copies in a copy's slot. */
    public Stream<CopyDraft> othersOf(CopyDraft copy) {
        return copiesOf(copy.slot()).stream().filter(other -> other != copy);
    }

    /** Returns all copies, ordered by component, then cluster. */
    public List<CopyDraft> all() {
        List<CopyDraft> all = new ArrayList<>();
        copies.values().forEach(byCluster -> all.addAll(byCluster.values()));
        return all;
    }

    /** Returns the cluster of a site, or the cluster chosen for a numbered slot; null = none yet. */
    public @Nullable String target(Slot slot) {
        ClusterChoice choice = choices.get(slot);
        return choice == null ? slot.site() : choice.cluster();
    }

    /** Whether the slot's component consists of Jobs that have all completed, so that it must not start again. */
    public boolean isDone(Slot slot) {
        ClusterChoice choice = choices.get(slot);
        return choice != null && choice.done() != null;
    }

    /**
     * Sets the cluster chosen for a slot, with its score ({@code total}) and the reasons. A copy that another slot has left there joins this slot. If the cluster is unchanged, a
     * component whose Jobs have completed stays marked as done.
     */
    public void chooseCluster(Slot slot, String cluster, double total, List<String> why) {
        ClusterChoice before = choices.get(slot);
        List<String> reasons = new ArrayList<>(why);
        data.keptIn(slot.component(), cluster)
                .ifPresent(left -> reasons.add("It finds the data there that it left, in its PVCs: " + left.claims()));
        ClusterChoice next = new ClusterChoice(
                        slot.component(), cluster, target(slot), total, reasons, null, false, null)
                .forSlot(slot);
        choices.put(slot, before != null && before.cluster().equals(cluster) ? next.withDone(before.done()) : next);
        CopyDraft there = copy(slot.component(), cluster);
        if (there != null) {
            there.assignTo(slot);
        }
        boolean hasNewest = there != null
                && there.state().runs()
                && there.generation() == input.wish().generation();
        if (!hasNewest && !cluster.equals(next.previous())) {
            // a version that is on trial stays with its copy, and is not tried in a further cluster
            slots.revoke(slot);
        }
    }

    public @Nullable ClusterChoice choice(Slot slot) {
        return choices.get(slot);
    }

    public List<ClusterChoice> choices() {
        return List.copyOf(choices.values());
    }

    public void setChoice(ClusterChoice choice) {
        choices.put(choice.slot(), choice);
    }

    public void removeChoice(Slot slot) {
        choices.remove(slot);
    }

    /** Notes that this step moves a slot because another cluster scores better. */
    public void acceptOffer(Slot slot) {
        offered.add(slot);
    }

    public boolean hasAcceptedOffer(Slot slot) {
        return offered.contains(slot);
    }

    /** Deducts the whole request of a slot from the capacity of the cluster that was chosen for it. */
    public void reserve(Slot slot, String cluster) {
        remainingCapacity.take(cluster, slots.spec(slot));
        newlyPlaced.add(slot);
    }

    /** Whether this step has reserved the slot's whole request. */
    public boolean isNewlyPlaced(Slot slot) {
        return newlyPlaced.contains(slot);
    }

    /**
     * Keeps a slot where it is in this decision, as when it was found running there or takes over objects there.
     */
    public void settle(Slot slot) {
        settled.add(slot);
    }

    public boolean isSettled(Slot slot) {
        return settled.contains(slot);
    }

    /** Returns why a slot is Pending; null = it is not. */
    public @Nullable PendingComponent pending(Slot slot) {
        return pending.get(slot);
    }

    public List<PendingComponent> allPending() {
        return List.copyOf(pending.values());
    }

    public boolean isPending(Slot slot) {
        return pending.containsKey(slot);
    }

    public void markPending(PendingComponent reason) {
        pending.put(reason.slot(), reason);
    }

    public void markPending(Slot slot, String code, String message) {
        markPending(PendingComponent.of(slot, Map.of(code, 1), message));
    }

    public void markPending(Slot slot, PendingReason reason, String message) {
        markPending(slot, reason.code(), message);
    }

    public void clearPending(Slot slot) {
        pending.remove(slot);
    }

    /** Removes the choices and the reasons of the components for which the test holds. */
    public void forgetComponents(Predicate<String> removed) {
        choices.keySet().removeIf(slot -> removed.test(slot.component()));
        pending.keySet().removeIf(slot -> removed.test(slot.component()));
        runs.keySet().removeIf(removed);
    }

    /** Asks for scores without clusters that cannot take a component. A score sheet lists only the best clusters. */
    public void requestScoresWithout(String component, Set<String> clusters) {
        fullClusters.computeIfAbsent(component, none -> new TreeSet<>()).addAll(clusters);
    }

    public Map<String, Set<String>> fullClusters() {
        return Collections.unmodifiableMap(fullClusters);
    }

    /** Returns the copy on the cluster chosen for its slot; null = none. */
    public @Nullable CopyDraft targetCopy(Slot slot) {
        String target = target(slot);
        return target == null ? null : copy(slot.component(), target);
    }

    public boolean isTarget(CopyDraft copy) {
        return copy.cluster.equals(target(copy.slot()));
    }

    public boolean isReachable(CopyDraft copy) {
        return input.facts().state(copy.cluster).reachable();
    }

    public boolean hasHeartbeats(CopyDraft copy) {
        return input.facts().state(copy.cluster).receivesHeartbeats();
    }

    /** Whether the copy is reported Available for its latest command, and gets no new command in this step. */
    public boolean isConfirmed(CopyDraft copy) {
        return copy.before != null && !copy.changed() && input.available(copy.before);
    }

    /**
     * Whether a copy has been Available without interruption for the given duration, on a cluster that sent heartbeats
     * all the time.
     */
    public boolean hasBeenAvailableFor(CopyDraft copy, long nanos) {
        Long since = copy.before == null || !isConfirmed(copy) ? null : input.availableSince(copy.before);
        return since != null && triggers.hasPassed(since + nanos);
    }

    /** Whether a roll-out is on its way to a slot. A failure there says nothing about the version that it brings. */
    public boolean expectsWave(Slot slot) {
        Rollout present = rollout();
        return present != null && !present.isStalled() && slots.waitsForWave(slot);
    }

    /** Whether a copy of the slot serves and its last report says Available. */
    public boolean serves(Slot slot) {
        return copiesOf(slot).stream().anyMatch(c -> c.is(CopyState.Serving) && isConfirmed(c));
    }

    /**
     * Whether the copy is reported Available for its latest command, or has at least some ready pods for that command,
     * as during a roll-out.
     */
    public boolean hasReadyPods(CopyDraft copy) {
        ObservedCopy observed =
                copy.before == null || copy.changed() || !hasHeartbeats(copy) ? null : input.seen(copy.before);
        return isConfirmed(copy) || (observed != null && observed.present() && observed.ready() > 0);
    }

    /** Whether the copy is reported as failed or blocked, or has missed its start deadline. */
    public boolean isFailing(CopyDraft copy) {
        return copy.before != null && input.startFailure(copy.before).isPresent();
    }

    /**
     * Whether the cluster reports the copy as not Available, or has not reported on the copy's latest command. A
     * missing report counts as unhealthy because the command may never be sent: once a newer wish exists, the lead
     * cannot render commands for the older version.
     */
    public boolean isUnhealthy(CopyDraft copy) {
        ObservedCopy observed = copy.before == null ? null : input.seen(copy.before);
        return observed == null || (observed.present() && observed.condition() != CopyCondition.Available);
    }

    /** Returns the measured traffic between the components. */
    public List<MeasuredTraffic> traffic() {
        return traffic;
    }

    public void setTraffic(List<MeasuredTraffic> measured) {
        traffic = List.copyOf(measured);
    }

    /** Returns the copies that clusters report outside their components' declarations, and that get no command. */
    public List<UndeclaredCopy> undeclared() {
        return undeclared;
    }

    public void setUndeclared(List<UndeclaredCopy> copies) {
        undeclared = List.copyOf(copies);
    }

    /** Whether a component gets no cluster, because a copy outside its declaration may be the real one. */
    public boolean awaitsOperator(String component) {
        return undeclared.stream().anyMatch(copy -> copy.component().equals(component))
                && copiesInAllSlots(component).stream()
                        .noneMatch(copy -> copy.state().runs());
    }

    public void addCause(DecisionCause cause, String detail) {
        causes.putIfAbsent(cause, detail);
    }

    public boolean hasCause() {
        return !causes.isEmpty();
    }

    /** Returns the most important cause of the decision. */
    public Optional<DecisionTrigger> trigger() {
        return causes.entrySet().stream()
                .findFirst()
                .map(cause -> new DecisionTrigger(cause.getKey().name(), cause.getValue()));
    }

    /**
     * Allows a slot that fits nowhere else to stay in its present cluster, so that the newest wish takes effect in
     * that cluster.
     */
    public void allowStay(Slot slot) {
        mayStay.add(slot);
    }

    public boolean staysForNow(Slot slot) {
        return mayStay.contains(slot);
    }

    /**
     * Whether a copy has an object that no other serving copy of the component has, so that removing the copy would
     * lose the object. For example, the copy took over a Deployment from another component, and the older copy in
     * another cluster lacks that Deployment. Objects that a Preparing copy created itself do not count.
     */
    public boolean hasOnlyInstance(CopyDraft copy, CopyState was) {
        if (isDone(copy.slot()) || input.facts().forgotten(copy.cluster)) {
            return false;
        }
        CopyObjects entry = objects.of(copy);
        List<CopyDraft> others = copiesOf(copy.slot()).stream()
                .filter(other -> other != copy && other.is(CopyState.Serving))
                .toList();
        List<String> wanted = slots.objects(copy.slot());
        if (entry.inherited().stream()
                .filter(wanted::contains)
                .anyMatch(id ->
                        others.stream().noneMatch(other -> isConfirmed(other) && objects.keepsListing(other, id)))) {
            return true;
        }
        return was != CopyState.Preparing
                && !others.isEmpty()
                && entry.all().stream()
                        .filter(id -> ObjectIds.needsHandover(id) && wanted.contains(id))
                        .anyMatch(id -> others.stream().noneMatch(other -> objects.keepsListing(other, id)));
    }

    /**
     * Whether a Preparing copy has taken over an object that no serving copy of its component has, so that retiring the
     * copy would lose the object. Always false if the application must never run in two clusters.
     */
    public boolean isIndispensable(CopyDraft copy) {
        return !input.spec().isExclusive() && hasOnlyInstance(copy, CopyState.Preparing);
    }

    /** Whether a copy runs the version of its slot, which is the newest wish unless that is rolled out in waves. */
    public boolean runsWantedWish(CopyDraft copy) {
        return copy.state().runs() && !isOutdated(copy);
    }

    /** Whether a copy has another version than its slot is to run. */
    public boolean isOutdated(CopyDraft copy) {
        return copy.generation() != slots.generation(copy.slot());
    }

    /** Brings a copy to the version of its slot. */
    public void update(CopyDraft copy) {
        copy.updateTo(slots.spec(copy.slot()), slots.generation(copy.slot()));
    }

    /** Returns how far the newest wish has reached the spread components; null = the application has none. */
    public @Nullable Rollout rollout() {
        return rollout;
    }

    public void setRollout(@Nullable Rollout next) {
        rollout = next;
    }

    /** Returns how far the hooks outside the sites have come; null = the application has no ordered hooks. */
    public @Nullable HookRun hooks() {
        return hooks;
    }

    public void setHooks(@Nullable HookRun run) {
        hooks = run;
    }

    /** Returns the run of each component with a deadline. */
    public Map<String, JobRun> runs() {
        return Collections.unmodifiableMap(runs);
    }

    public void setRun(String component, @Nullable JobRun run) {
        runs.compute(component, (same, old) -> run);
    }

    /** Whether the version that serves must stay as it is, until the hooks before its upgrade have succeeded. */
    public boolean awaitsUpgradeHooks() {
        return hooks != null && hooks.stage() == HookStage.PreUpgrade;
    }

    /**
     * Lets a Preparing copy serve although it has not been Available for long enough. The copy is later replaced by its
     * successor in a normal move.
     */
    public void promoteToServing(CopyDraft copy) {
        copy.transitionTo(
                CopyState.Serving, "its pods answer, and no other copy does until its successor is Available");
        addCause(DecisionCause.CopyReported, copy.component + " answers in " + copy.cluster);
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
                ? input.lastAvailable(before)
                        || (before.wasAvailable()
                                && (isOnTrial(before)
                                        || input.startFailure(before).isEmpty()))
                : before.wasAvailable();
    }

    /** Whether a copy tries the version of a roll-out. Its failure must count for that version again when it is retried. */
    private boolean isOnTrial(Copy copy) {
        Rollout present = rollout();
        return present != null
                && present.state() != Rollout.State.Complete
                && present.generation() == copy.generation()
                && present.components().contains(copy.component());
    }

    /**
     * Returns the replicas and resources that the cluster actually runs for a copy. For example, after a decision
     * scales a copy from 5 replicas to 2, the result has 5 replicas until the cluster reports on that command. The
     * report may never come, because the command is not sent if a newer wish arrives first.
     */
    private ComponentSize runningSize(CopyDraft copy) {
        Copy before = copy.before;
        if (before == null || !before.state().runs()) {
            return copy.desiredSize();
        }
        ComponentSize previousSize = before.previousSize();
        return previousSize == null || input.seen(before) != null ? before.size() : previousSize;
    }

    /**
     * Returns the replicas and resources that a copy may use without a capacity check: the larger of what is reserved
     * and what is running.
     */
    public ComponentSize allocatedSize(CopyDraft copy) {
        return copy.desiredSize().maxWith(runningSize(copy));
    }

    /** Returns what the draft says now. Copies that need a new command get the given stamp. */
    public DecisionContent content(Stamp stamp) {
        boolean deleted = input.wish().deleted();
        // until its scores arrive, a new wish is not decided
        Decision inForce = input.waitsForSheet() ? input.current() : null;
        List<Copy> finished = all().stream()
                .map(copy -> copy.finish(stamp, wasAvailable(copy), runningSize(copy)))
                .toList();
        return new DecisionContent(
                inForce != null ? inForce.generation() : input.wish().generation(),
                deleted,
                finished,
                allPending(),
                choices(),
                data.kept(),
                data.homes(),
                inForce != null ? inForce.failuresWithCauses() : failures.all(),
                objects.finish(finished, data.kept()),
                trials.all(),
                deleted ? null : input.pause(),
                traffic,
                deleted ? List.of() : undeclared,
                deleted ? null : rollout,
                data.statuses(),
                deleted ? null : hooks,
                deleted ? Map.of() : Map.copyOf(runs));
    }
}

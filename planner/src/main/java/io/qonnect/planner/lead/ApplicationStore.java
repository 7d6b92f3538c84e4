package io.qonnect.planner.lead;

import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.ComponentPods;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.liveness.DeadlineQueue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of all applications, and tracks which applications must be planned again. An index by cluster limits
 * the work for a cluster's event to the affected applications.
 */
final class ApplicationStore {
    private final Map<AppKey, AppState> all = new LinkedHashMap<>();
    private final Map<AppKey, DeletedApplication> deleted = new HashMap<>();

    /** Applications read or decided since the last {@link #archive}. */
    private final Set<AppKey> maybeDeleted = new HashSet<>();

    private final Map<String, Set<AppKey>> byCluster = new TreeMap<>();
    private final Map<AwaitedChange, Set<AppKey>> waiting = new HashMap<>();

    private final SiteCounter sites = new SiteCounter();
    private final PlanningQueue dirty = new PlanningQueue();
    private Map<String, Integer> priorityClasses = Map.of();

    private final DeadlineQueue<AppKey> deadlines = new DeadlineQueue<>();

    /** The state that remains of a deleted application without copies. */
    private record DeletedApplication(long generation, int partition) {}

    AppState state(AppKey key, long nanos) {
        maybeDeleted.add(key);
        return all.computeIfAbsent(key, k -> createState(k, nanos));
    }

    private AppState createState(AppKey key, long nanos) {
        AppState state = new AppState(key, nanos);
        DeletedApplication before = deleted.remove(key);
        if (before != null) {
            state.wish = Wish.builder(key, before.generation, ApplicationSpecHasher.DELETED)
                    .deleted(true)
                    .build();
            state.partition = before.partition;
        }
        return state;
    }

    /**
     * Replaces the state of each deleted application without copies by a small record with its generation. This saves
     * memory, because the number of deleted applications only grows.
     */
    void archive() {
        for (AppKey key : maybeDeleted) {
            AppState state = all.get(key);
            if (state != null
                    && state.wish != null
                    && state.isFullyDeleted()
                    && !state.awaitsWish()
                    && state.rolloutWishes.stored() == null) {
                deleted.put(key, new DeletedApplication(state.wish.generation(), state.partition));
                setWaitsFor(state, Set.of());
                deadlines.clear(key);
                dirty.remove(key);
                all.remove(key);
            }
        }
        maybeDeleted.clear();
    }

    @Nullable
    AppState find(AppKey key) {
        return all.get(key);
    }

    /** Returns an application's state, and recreates it if {@link #archive} removed it; null = unknown application. */
    @Nullable
    AppState findOrRestore(AppKey key, long nanos) {
        return deleted.containsKey(key) ? state(key, nanos) : all.get(key);
    }

    /** Records that a cluster no longer runs a component. */
    void removeStray(ComponentKey component, String cluster) {
        AppState state = all.get(component.application());
        if (state != null && state.strays.remove(new StrayCopy(component.component(), cluster))) {
            maybeDeleted.add(state.key);
        }
    }

    Set<AppKey> keys() {
        return all.keySet();
    }

    void touch(AppKey key) {
        dirty.add(key);
    }

    /** See {@link SiteCounter#isOnlySite}. */
    boolean isOnlySite(String cluster) {
        return sites.isOnlySite(cluster);
    }

    void markAllDirty() {
        dirty.addAll(all.keySet());
    }

    void forgetReadings() {
        all.values().forEach(state -> {
            state.readings.clear();
            state.traffic.clear();
        });
    }

    void markDirtyOn(String cluster) {
        dirty.addAll(byCluster.getOrDefault(cluster, new TreeSet<>()));
    }

    /** Returns the applications that have a copy on the cluster, or that left volume claims behind there. */
    Set<AppKey> on(String cluster) {
        return Set.copyOf(byCluster.getOrDefault(cluster, new TreeSet<>()));
    }

    /** Marks the applications that wait for the cluster's capacity, so that they are planned again. */
    void markWaitingDirty(String cluster) {
        markWaitingDirty(AwaitedChange.of(cluster));
    }

    void markWaitingDirty(AwaitedChange change) {
        dirty.addAll(waiting.getOrDefault(change, Set.of()));
    }

    /** Replaces the changes that an application waits for. */
    void setWaitsFor(AppState state, Set<AwaitedChange> changes) {
        state.waitsFor.forEach(change -> remove(waiting, change, state.key));
        state.waitsFor = Set.copyOf(changes);
        changes.forEach(change ->
                waiting.computeIfAbsent(change, none -> new TreeSet<>()).add(state.key));
    }

    void markDueDirty(long nanos) {
        dirty.addAll(deadlines.takeDue(nanos));
    }

    PlanningQueue queue() {
        return dirty;
    }

    /** Sets the pods of an application's newest wish. The highest of their priorities is that of the application. */
    void setPods(AppState state, ComponentPods pods) {
        state.pods = pods;
        dirty.setPriority(
                state.key,
                pods.priorityClasses()
                        .mapToInt(name -> priorityClasses.getOrDefault(name, 0))
                        .max()
                        .orElse(0));
    }

    void setPriorityClasses(Map<String, Integer> values) {
        if (!values.equals(priorityClasses)) {
            priorityClasses = values;
            all.values().forEach(state -> setPods(state, state.pods));
        }
    }

    PodSet podsOf(ComponentKey component) {
        AppState state = all.get(component.application());
        return state == null ? PodSet.NONE : state.pods.named(component.component());
    }

    void wakeAt(AppKey key, long nanos) {
        if (nanos == Long.MAX_VALUE) {
            deadlines.clear(key);
        } else {
            deadlines.set(key, nanos);
        }
    }

    long nextDeadline() {
        return deadlines.next().orElse(Long.MAX_VALUE);
    }

    /** Stores an application's newest decision and updates the index by cluster; null = the application has none. */
    void decide(AppState state, @Nullable Decision decision, InputArrival arrival) {
        Decision old = state.decision;
        if (old != null) {
            clusters(old).forEach(c -> remove(byCluster, c, state.key));
        }
        state.decision = decision;
        sites.replace(old, decision);
        state.pauseOrders.onDecision(old, decision);
        state.rolloutOrders.onDecision(old, decision);
        state.resumeOrders.onDecision(decision);
        state.strays.removeIf(state::isDecided);
        maybeDeleted.add(state.key);
        state.timestamps.update(decision, arrival.nanos(), arrival.at());
        if (decision != null) {
            clusters(decision)
                    .forEach(c ->
                            byCluster.computeIfAbsent(c, k -> new TreeSet<>()).add(state.key));
        }
    }

    /** Returns the clusters in which the decision has a copy, or volume claims that a copy left behind. */
    private static Stream<String> clusters(Decision decision) {
        return Stream.concat(
                decision.copies().stream().map(Copy::cluster),
                decision.kept().stream().map(RetainedVolumeClaims::cluster));
    }

    private static <K> void remove(Map<K, Set<AppKey>> index, K cluster, AppKey key) {
        Set<AppKey> keys = index.get(cluster);
        if (keys != null && keys.remove(key) && keys.isEmpty()) {
            index.remove(cluster);
        }
    }
}

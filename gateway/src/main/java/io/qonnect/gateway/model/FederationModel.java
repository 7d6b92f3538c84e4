package io.qonnect.gateway.model;

import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The present state of a federation, written by one thread and read by many. {@link #takeChanges}, {@link #namespaces}
 * and the methods that report how current the model is never block, so an event loop may call them.
 */
public final class FederationModel {
    /** The time without contact with Kafka after which the model counts as stale. */
    private static final Duration STALE_AFTER = Duration.ofSeconds(8);

    private final CurrentFederationState state = new CurrentFederationState();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Condition changed = lock.writeLock().newCondition();
    private final Set<AppKey> changedApplications = ConcurrentHashMap.newKeySet();
    private final Set<AppKey> changedByNeighbours = ConcurrentHashMap.newKeySet();
    private final Set<String> changedClusters = ConcurrentHashMap.newKeySet();
    private volatile Set<String> namespaces = Set.of();
    private volatile @Nullable Instant currentAt;

    private volatile Listener listener = new Listener() {};

    /**
     * A listener that is notified of changes at once. Its methods run while the model is locked, so they must not
     * block.
     */
    public interface Listener {
        default void applicationChanged(AppKey application) {}

        /**
         * Reports that a change of namespace limits or an operator's command has been read from Kafka. Either may
         * affect any application.
         */
        default void rulesChanged() {}
    }

    /** Sets the only listener. */
    public void listen(Listener changes) {
        listener = changes;
    }

    private void applicationChanged(AppKey application) {
        changedApplications.add(application);
        listener.applicationChanged(application);
    }

    /** Whether the model needs the records of a topic. */
    public static boolean needsTopic(String topic) {
        return Topics.clusterOfReports(topic).isPresent()
                || ApplicationVersionCollector.reads(topic)
                || Set.of(
                                Topics.APPLICATIONS,
                                Topics.DECISIONS,
                                Topics.CLUSTERS,
                                Topics.CLUSTER_PROFILES,
                                Topics.SCORE_SHEETS,
                                Topics.EVENTS,
                                Topics.TENANTS,
                                Topics.KEYS,
                                Topics.SENT_SECRETS,
                                Topics.ORDERS,
                                Topics.INVITATIONS,
                                Topics.deadLetters(Topics.SPECS))
                        .contains(topic);
    }

    /** Adds records to the model. The records of each partition must be passed in offset order. */
    public void accept(List<TopicRecord> records) {
        change(() -> records.forEach(record -> state.accept(record, this::applicationChanged, changedClusters::add)));
        if (records.stream().map(TopicRecord::topic).anyMatch(Set.of(Topics.TENANTS, Topics.ORDERS)::contains)) {
            listener.rulesChanged();
        }
    }

    /** Reports that a topic lost records before they were read. */
    public void recordsLost(String topic) {
        change(() -> {
            state.view().onRecordsLost(topic);
            state.markDirty(state.applicationKeys());
        });
    }

    /** Reports that all records up to the given time have been added. */
    public void caughtUp(Instant at) {
        change(() -> {
            refresh();
            currentAt = at;
        });
    }

    /** Recomputes every status, and drops the moves and events that are too old to be queried. */
    public void refreshAndTrim(Instant now) {
        List<AppKey> all = read(present -> List.copyOf(present.applicationKeys()));
        // lock for one application at a time, so that requests are answered in between
        all.forEach(key -> change(() -> state.markDirty(List.of(key))));
        change(() -> state.trim(now.minus(HistoryModel.KEPT)));
    }

    /** Applies a change under the write lock. No status is derived until the initial read of the topics is complete. */
    private void change(Runnable change) {
        lock.writeLock().lock();
        try {
            change.run();
            if (currentAt != null) {
                refresh();
            }
            changed.signalAll();
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void refresh() {
        Set<AppKey> differing = new HashSet<>();
        state.followSilences(changedClusters::add);
        state.refresh(differing::add, changedByNeighbours::add);
        if (!differing.isEmpty()) {
            namespaces =
                    state.applicationKeys().stream().map(AppKey::namespace).collect(Collectors.toUnmodifiableSet());
            differing.forEach(this::applicationChanged);
        }
    }

    /** Runs a query on the state. The result must hold no reference into the state, which changes afterwards. */
    public <T> T read(Function<CurrentFederationState, T> query) {
        lock.readLock().lock();
        try {
            return query.apply(state);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Returns what has changed since the last call. */
    public FederationModelChanges takeChanges() {
        return new FederationModelChanges(
                drain(changedApplications), drain(changedByNeighbours), drain(changedClusters));
    }

    private static <T> Set<T> drain(Set<T> from) {
        Set<T> taken = Set.copyOf(from);
        from.removeAll(taken);
        return taken;
    }

    /** Returns the namespaces that have applications. */
    public Set<String> namespaces() {
        return namespaces;
    }

    /**
     * Returns the last time at which the model was known to have all records; empty = the initial read is still
     * running.
     */
    public Optional<Instant> currentAt() {
        return Optional.ofNullable(currentAt);
    }

    /** Whether the model has caught up with Kafka within the last few seconds. */
    public boolean isCurrent(Instant now) {
        return currentAt().filter(at -> at.plus(STALE_AFTER).isAfter(now)).isPresent();
    }

    /** Waits until a query returns a result. The query runs again whenever records have been added. */
    public <T> Optional<T> await(Function<CurrentFederationState, Optional<T>> query, Duration atMost)
            throws InterruptedException {
        lock.writeLock().lock();
        try {
            Optional<T> answer = query.apply(state);
            for (long left = atMost.toNanos(); answer.isEmpty() && left > 0; answer = query.apply(state)) {
                left = changed.awaitNanos(left);
            }
            return answer;
        } finally {
            lock.writeLock().unlock();
        }
    }
}

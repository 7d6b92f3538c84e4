package io.qonnect.testbed.bench.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.ListWatcher;
import io.qonnect.testbed.kubernetes.RecordedChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Watches all member clusters at once and keeps the availability history of their Deployments. Thread safe. */
public final class MemberClusterWatcher implements AutoCloseable {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AvailabilityHistory history = new AvailabilityHistory();
    private final List<ListWatcher> watches = new ArrayList<>();
    private final Consumer<ObservedObject> listener;

    /** Watches Deployments only. */
    public MemberClusterWatcher(Map<String, Path> kubeconfigs, Consumer<ObservedObject> listener) {
        this(kubeconfigs, Set.of(WatchedObjectKind.Deployment), listener);
    }

    /**
     * Watches the given kinds.
     *
     * @param kubeconfigs kubeconfigs by cluster
     * @param kinds kinds to watch; a history is kept of Deployments only
     * @param listener receives every change before the history does, from the threads of the watches
     */
    public MemberClusterWatcher(
            Map<String, Path> kubeconfigs, Set<WatchedObjectKind> kinds, Consumer<ObservedObject> listener) {
        this.listener = listener;
        kubeconfigs.forEach((cluster, file) -> kinds.forEach(k -> watches.add(watcher(cluster, k, file))));
        watches.forEach(ListWatcher::start);
    }

    /** Waits until every watch has received its initial list of objects. */
    public void awaitListed(Duration atMost) throws InterruptedException {
        for (ListWatcher watch : watches) {
            if (!watch.awaitListed(atMost)) {
                throw new MeasurementFailedException(
                        "an API server does not answer within " + atMost.toSeconds() + " s");
            }
        }
    }

    private void accept(ObservedObject observed) {
        listener.accept(observed);
        lock.lock();
        try {
            if (observed.kind() == WatchedObjectKind.Deployment) {
                history.accept(observed);
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Records that a cluster was lost, so that its Deployments no longer count as available. */
    public void lost(String cluster, long atNanos) {
        lock.lock();
        try {
            history.lost(cluster, atNanos);
        } finally {
            lock.unlock();
        }
    }

    /** Evaluates a function on the {@link AvailabilityHistory}, under its lock. */
    public <T> T queryHistory(Function<AvailabilityHistory, T> query) {
        lock.lock();
        try {
            return query.apply(history);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the clusters in which a Deployment exists now. */
    public Set<String> clusters(String object) {
        return queryHistory(h -> h.clusters(object));
    }

    /** Waits until a condition is true, checked after every change; returns false on timeout. */
    public boolean await(Duration atMost, BooleanSupplier condition) throws InterruptedException {
        long left = atMost.toNanos();
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                if (left <= 0) {
                    return false;
                }
                left = changed.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        watches.forEach(ListWatcher::close);
    }

    /**
     * Returns a watcher that lists all objects again when its cluster returns. The new list is needed because
     * {@link #lost} drops the cluster's objects from the history.
     */
    private ListWatcher watcher(String cluster, WatchedObjectKind kind, Path kubeconfig) {
        return new ListWatcher(
                ClusterApiClient.of(kubeconfig),
                ListWatcher.Selection.all(kind.resource()),
                ListWatcher.Recovery.RELIST,
                change -> accept(observed(cluster, kind, change)));
    }

    private static ObservedObject observed(String cluster, WatchedObjectKind kind, RecordedChange change) {
        JsonNode object = change.object();
        String name = object.at("/metadata/name").asText();
        String namespace = kind == WatchedObjectKind.Namespace
                ? name
                : object.at("/metadata/namespace").asText();
        boolean present = !change.isDeletion();
        boolean available = kind != WatchedObjectKind.Deployment
                || object.at("/status/availableReplicas").asInt() > 0;
        return new ObservedObject(change.nanos(), cluster, kind, namespace, name, present, present && available);
    }
}

package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a namespace that the agent created, once no application uses the namespace any more. It does not matter for
 * which application the namespace was created. Used only in the event loop's thread.
 */
final class NamespaceCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceCleanup.class);
    private static final long FIRST_RETRY_MILLIS = 500;

    /**
     * Longest delay between two attempts to remove a namespace. While an aggregated API such as the metrics server is
     * down, the API server can neither list the content of a namespace nor delete a namespace. Such an outage may last
     * for days, and each attempt costs a request for every API group.
     */
    private static final long MAX_RETRY_MILLIS = 300_000;

    /**
     * Number of attempts while the namespace is not empty. Its remaining objects may still be in deletion; after these
     * attempts they are assumed to belong to somebody else.
     */
    private static final int MAX_NOT_EMPTY_ATTEMPTS = 4;

    private final LoopContext loop;
    private final NamespaceLocks locks;
    private final Duration retention;

    /**
     * For each namespace in its retention period, the number of times that a component has left it. Only the timer of
     * the last departure removes the namespace.
     */
    private final Map<String, Integer> departures = new HashMap<>();

    /**
     * Sequence number of the newest scheduled attempt to remove each namespace. Several applications may schedule
     * retries for the same namespace, and only the retry with this number runs.
     */
    private final Map<String, Integer> retries = new HashMap<>();

    /**
     * Creates the cleanup.
     *
     * @param retention how long a namespace is kept after its components moved to another cluster. They may have to
     *     return if that cluster is lost, and nothing can be created in a namespace that is being deleted, which takes
     *     Kubernetes five seconds or more
     */
    NamespaceCleanup(LoopContext loop, NamespaceLocks locks, Duration retention) {
        this.loop = loop;
        this.retention = retention;
        this.locks = locks;
    }

    /**
     * Removes a namespace after a component has left it, provided that the agent created it and no other component runs
     * in it.
     *
     * @param forGood true if the component was deleted, so the removal starts at once; false if it moved and may come
     *     back, so the removal waits for the retention period
     */
    void left(String namespace, boolean forGood) {
        if (forGood) {
            removeIfUnused(namespace, true, 0);
        } else {
            int departure = departures.merge(namespace, 1, Integer::sum);
            loop.tasks().later(retention.toMillis(), () -> {
                if (departures.remove(namespace, departure)) {
                    removeIfUnused(namespace, false, 0);
                }
            });
        }
    }

    private void removeIfUnused(String namespace, boolean forGood, int attempts) {
        List<AppInventory> existing = loop.inventories().in(namespace);
        if (existing.stream().noneMatch(AppInventory::runs)) {
            existing.stream()
                    .filter(AppInventory::namespaceCreated)
                    .forEach(inventory -> remove(inventory.application(), forGood, attempts));
        }
    }

    private void remove(AppKey creator, boolean forGood, int attempts) {
        loop.inventories()
                .update(
                        creator,
                        known -> removeAlone(known, forGood),
                        () -> removalTried(creator, attempts < MAX_NOT_EMPTY_ATTEMPTS, forGood, attempts, 0),
                        failure -> {
                            LOG.info(
                                    "a namespace could not be removed name={} why={}",
                                    creator.namespace(),
                                    failure.getMessage(),
                                    failure.getCause());
                            removalTried(creator, failure.isRetriable(), forGood, attempts, failure.waitMillis());
                        });
    }

    private AppInventory removeAlone(AppInventory known, boolean forGood) throws ApiFailure {
        Lock alone = locks.exclusive(known.application().namespace());
        alone.lock();
        try {
            return loop.reconciler().removeNamespace(known, forGood);
        } finally {
            alone.unlock();
        }
    }

    /**
     * Schedules another attempt with exponential back-off, if the namespace remains and {@code shouldRetry} is set.
     *
     * @param atLeastMillis minimum delay that the server asked for
     */
    private void removalTried(AppKey creator, boolean shouldRetry, boolean forGood, int attempts, long atLeastMillis) {
        if (loop.inventories().of(creator).namespaceCreated() && shouldRetry) {
            long pause = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(attempts, 10));
            String namespace = creator.namespace();
            int retry = retries.merge(namespace, 1, Integer::sum);
            loop.tasks().later(Math.max(pause, atLeastMillis), () -> {
                if (retries.remove(namespace, retry)) {
                    removeIfUnused(namespace, forGood, attempts + 1);
                }
            });
        }
    }
}

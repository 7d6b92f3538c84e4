package io.qonnect.testbed.sim.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one cluster. All kinds share one version counter, and watches can follow every recent change.
 * Thread-safe; several steps can be combined in a {@link #transaction}.
 */
public final class Store {
    /**
     * Initial resource version. A client that asks for a lower version is answered as if that version had been
     * compacted.
     */
    private static final long FIRST = 100;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<Kind, ObjectCollection> collections = new HashMap<>();
    private final DependentsIndex dependents = new DependentsIndex();
    private final List<Consumer<ObjectChange>> listeners = new CopyOnWriteArrayList<>();
    private @Nullable Map<Kind, List<StoredObject>> frozen;
    private long frozenVersion;
    private long version = FIRST;

    /**
     * The result of a list request.
     *
     * @param version resource version of the cluster when the objects were listed
     */
    public record ListResult(long version, List<StoredObject> items) {}

    /**
     * Registers a listener for all changes. The listener is called in order and inside the transaction, so it must only
     * record the change.
     */
    public void addListener(Consumer<ObjectChange> follower) {
        listeners.add(follower);
    }

    /** Runs several steps atomically. */
    public <T> T transaction(Supplier<T> steps) {
        lock.lock();
        try {
            return steps.get();
        } finally {
            lock.unlock();
        }
    }

    private ObjectCollection of(Kind kind) {
        return collections.computeIfAbsent(kind, k -> new ObjectCollection(lock.newCondition(), FIRST));
    }

    public @Nullable StoredObject get(Kind kind, String namespace, String name) {
        return transaction(() -> of(kind).get(StoredObject.key(namespace, name)));
    }

    /**
     * Returns the current objects of a kind, ordered by key. {@link #freezeLists} does not affect this method. An empty
     * namespace means all namespaces.
     */
    public List<StoredObject> all(Kind kind, String namespace) {
        return transaction(() -> of(kind).list(namespace));
    }

    /**
     * Returns the dependents of an owner, ordered by kind and key. A namespaced owner can only have dependents in its
     * namespace.
     */
    public List<StoredObject> dependents(StoredObject owner) {
        return transaction(() -> dependents.of(owner.uid()).stream()
                .filter(s -> owner.namespace().isEmpty() || s.namespace().equals(owner.namespace()))
                .toList());
    }

    /**
     * Lists objects for an API client. While {@link #freezeLists} is in effect, returns the objects as they were when
     * the freeze began.
     */
    public ListResult list(Kind kind, String namespace) {
        return transaction(() -> {
            Map<Kind, List<StoredObject>> snapshot = frozen;
            if (snapshot == null) {
                return new ListResult(version, of(kind).list(namespace));
            }
            List<StoredObject> items = snapshot.getOrDefault(kind, List.of()).stream()
                    .filter(s -> namespace.isEmpty() || s.namespace().equals(namespace))
                    .toList();
            return new ListResult(frozenVersion, items);
        });
    }

    /** Creates or replaces an object and sets its resourceVersion. */
    public StoredObject put(Kind kind, ObjectNode object) {
        return transaction(() -> {
            long next = ++version;
            object.withObject("/metadata").put("resourceVersion", Long.toString(next));
            StoredObject after = new StoredObject(kind, next, object);
            StoredObject before = of(kind).get(after.key());
            applyChange(kind, new ObjectChange(next, before, after, false));
            return after;
        });
    }

    /** Returns what {@link #put} would store, with the present version, without storing it. */
    public StoredObject dryRunPut(Kind kind, ObjectNode object) {
        return transaction(() -> new StoredObject(kind, version, object));
    }

    /** Removes an existing object. */
    public void remove(StoredObject stored) {
        transaction(() -> {
            long next = ++version;
            ObjectNode last = stored.copy();
            last.withObject("/metadata").put("resourceVersion", Long.toString(next));
            applyChange(
                    stored.kind(), new ObjectChange(next, stored, new StoredObject(stored.kind(), next, last), true));
            return next;
        });
    }

    private void applyChange(Kind kind, ObjectChange change) {
        of(kind).applyChange(change);
        dependents.onChange(change);
        changed.signalAll();
        listeners.forEach(f -> f.accept(change));
    }

    /** Returns the newest resource version. */
    public long version() {
        return transaction(() -> version);
    }

    /**
     * Returns the changes of a kind after a resource version; null if some of those changes are no longer available.
     */
    public @Nullable List<ObjectChange> since(Kind kind, long after) {
        return transaction(() -> of(kind).since(after));
    }

    /**
     * Waits up to a timeout for changes of a kind after a resource version. Like {@link #since}, returns the changes,
     * an empty list on timeout, or null if some changes are no longer available.
     */
    public @Nullable List<ObjectChange> await(Kind kind, long after, long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            List<ObjectChange> found = of(kind).since(after);
            while (found != null && found.isEmpty() && left > 0) {
                left = of(kind).changed().awaitNanos(left);
                found = of(kind).since(after);
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until a resource version is reached; false = timeout. */
    public boolean awaitVersion(long wanted, long millis) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = TimeUnit.MILLISECONDS.toNanos(millis);
            while (version < wanted && left > 0) {
                left = changed.awaitNanos(left);
            }
            return version >= wanted;
        } finally {
            lock.unlock();
        }
    }

    /** Forgets all changes so far, so that watches from older versions are refused. */
    public void compact() {
        transaction(() -> {
            new ArrayList<>(collections.values()).forEach(c -> c.forget(version));
            return version;
        });
    }

    /**
     * Freezes or unfreezes list responses. While lists are frozen, API clients see the objects as they were when the
     * freeze began.
     */
    public void freezeLists(boolean frozenNow) {
        transaction(() -> {
            Map<Kind, List<StoredObject>> snapshot = new HashMap<>();
            collections.forEach((kind, c) -> snapshot.put(kind, c.list("")));
            frozen = frozenNow ? snapshot : null;
            frozenVersion = version;
            return version;
        });
    }
}

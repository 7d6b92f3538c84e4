package io.qonnect.testbed.sim.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/** The objects of one kind and their recent changes. Guarded by the store's lock. */
final class ObjectCollection {
    private static final int HISTORY_SIZE = 2_000;

    private final TreeMap<String, StoredObject> objects = new TreeMap<>();
    private final ArrayDeque<ObjectChange> history = new ArrayDeque<>();
    private final Condition changed;
    private long forgotten;

    /**
     * Creates an empty collection.
     *
     * @param forgotten changes up to this version are not available
     */
    ObjectCollection(Condition changed, long forgotten) {
        this.changed = changed;
        this.forgotten = forgotten;
    }

    Condition changed() {
        return changed;
    }

    @Nullable
    StoredObject get(String key) {
        return objects.get(key);
    }

    List<StoredObject> list(String namespace) {
        if (namespace.isEmpty()) {
            return new ArrayList<>(objects.values());
        }
        SortedMap<String, StoredObject> own = objects.subMap(namespace + "/", namespace + "0");
        return new ArrayList<>(own.values());
    }

    void applyChange(ObjectChange change) {
        if (change.deleted()) {
            objects.remove(change.after().key());
        } else {
            objects.put(change.after().key(), change.after());
        }
        history.addLast(change);
        if (history.size() > HISTORY_SIZE) {
            forgotten = history.removeFirst().version();
        }
        changed.signalAll();
    }

    /**
     * Returns the changes after a resource version, oldest first; null if some of those changes are no longer
     * available.
     */
    @Nullable
    List<ObjectChange> since(long version) {
        if (version < forgotten) {
            return null;
        }
        ArrayList<ObjectChange> found = new ArrayList<>();
        Iterator<ObjectChange> newest = history.descendingIterator();
        while (newest.hasNext()) {
            ObjectChange change = newest.next();
            if (change.version() <= version) {
                break;
            }
            found.add(change);
        }
        Collections.reverse(found);
        return found;
    }

    void forget(long upTo) {
        history.clear();
        forgotten = upTo;
        changed.signalAll();
    }
}

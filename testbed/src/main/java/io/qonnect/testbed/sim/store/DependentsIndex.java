package io.qonnect.testbed.sim.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Index of objects by owner, so that finding dependents does not need a scan of all objects. Guarded by the store's
 * lock.
 */
final class DependentsIndex {
    private final Map<String, TreeMap<String, StoredObject>> byOwner = new HashMap<>();

    void onChange(ObjectChange change) {
        StoredObject before = change.before();
        if (before != null) {
            owners(before).forEach(owner -> forget(owner, before));
        }
        if (!change.deleted()) {
            StoredObject after = change.after();
            owners(after)
                    .forEach(owner ->
                            byOwner.computeIfAbsent(owner, o -> new TreeMap<>()).put(key(after), after));
        }
    }

    private void forget(String owner, StoredObject dependent) {
        TreeMap<String, StoredObject> siblings = byOwner.get(owner);
        if (siblings != null) {
            siblings.remove(key(dependent));
            if (siblings.isEmpty()) {
                byOwner.remove(owner);
            }
        }
    }

    /** Returns the dependents of an owner, ordered by kind and key. */
    List<StoredObject> of(String owner) {
        return new ArrayList<>(byOwner.getOrDefault(owner, new TreeMap<>()).values());
    }

    private static Set<String> owners(StoredObject stored) {
        Set<String> uids = new HashSet<>();
        for (JsonNode reference : stored.metadata().path("ownerReferences")) {
            uids.add(reference.path("uid").asText());
        }
        return uids;
    }

    private static String key(StoredObject stored) {
        return stored.kind().resource() + "/" + stored.key();
    }
}

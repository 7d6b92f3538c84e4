package io.qonnect.agent.drift;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares observed objects with the state in which the last apply left them. False alarms are harmless: the apply that
 * restores an object finds out what really changed. Not thread safe.
 */
public final class DriftDetector {
    private final Map<ComponentKey, Map<ObjectRef, ObjectFingerprint>> fingerprints = new TreeMap<>();
    private final Map<ObjectRef, ComponentKey> owners = new HashMap<>();

    /** Objects that a command in progress is applying and that had no owner before, by component. */
    private final Map<ComponentKey, Set<ObjectRef>> inProgress = new TreeMap<>();

    private final Map<ObjectRef, Observation> seen = new HashMap<>();

    /**
     * Newest observation of an object since the object was applied. {@code fields} is null if the object was deleted.
     */
    private record Observation(long version, @Nullable String fields) {}

    /**
     * Starts tracking objects that are about to be applied, so that changes by others during the apply are detected
     * too.
     */
    public void onApplyStarted(ComponentKey component, Collection<ObjectRef> refs) {
        for (ObjectRef ref : refs) {
            if (owners.putIfAbsent(ref, component) == null) {
                inProgress.computeIfAbsent(component, c -> new HashSet<>()).add(ref);
            }
        }
    }

    /**
     * Stores the state in which a successful command left its objects. Later watch events are compared with this state
     * to detect changes by others.
     *
     * @param left the fingerprint of every object of the command after the apply; empty if the command stops the
     *     component
     * @return the objects that others had deleted since the last apply and that were created again. Jobs are never
     *     included, as a Job is created again only when its manifest changes
     */
    public List<ObjectRef> applied(ComponentKey component, Map<ObjectRef, ObjectFingerprint> left) {
        Map<ObjectRef, ObjectFingerprint> before = fingerprints.getOrDefault(component, Map.of());
        List<ObjectRef> recreated = new ArrayList<>();
        left.forEach((ref, fingerprint) -> {
            ObjectFingerprint old = before.get(ref);
            boolean byUs = mayDisappear(ref);
            if (old != null && !old.uid().equals(fingerprint.uid()) && !byUs) {
                recreated.add(ref);
            }
        });
        Set<ObjectRef> known = new HashSet<>(before.keySet());
        known.addAll(Objects.requireNonNullElse(inProgress.remove(component), Set.of()));
        known.forEach(ref -> {
            // another component may own the object by now
            if (!left.containsKey(ref) && owners.remove(ref, component)) {
                seen.remove(ref);
            }
        });
        left.forEach((ref, fingerprint) -> {
            owners.put(ref, component);
            Observation last = seen.get(ref);
            if (last != null && (last.version() <= fingerprint.version() || last.version() == Long.MAX_VALUE)) {
                seen.remove(ref);
            }
        });
        if (left.isEmpty()) {
            fingerprints.remove(component);
        } else {
            fingerprints.put(component, Map.copyOf(left));
        }
        return recreated;
    }

    /**
     * Returns whether the deletion of this object does not count as drift. This applies to Jobs: the cluster deletes
     * finished Jobs, and a restored Job would run again.
     */
    private static boolean mayDisappear(ObjectRef ref) {
        return ref.kind().equals("Job") && ref.group().equals("batch");
    }

    /** Records an observed object. Returns its component if the object has drifted, otherwise null. */
    public @Nullable ComponentKey onObserved(ObjectRef ref, ObjectFingerprint fingerprint) {
        return recordObservation(ref, new Observation(fingerprint.version(), fingerprint.fields()));
    }

    /**
     * Records that an object is gone.
     *
     * @param version version of the deletion; {@link Long#MAX_VALUE} = the object is missing in a new list
     * @return its component if the object should exist, otherwise null
     */
    public @Nullable ComponentKey onDeleted(ObjectRef ref, long version) {
        return recordObservation(ref, new Observation(version, null));
    }

    /**
     * Returns whether the component's last successful command skipped this object or did not list it. Always false if
     * that command applied no object at all.
     */
    public boolean isLeftOut(ComponentKey component, ObjectRef ref) {
        Map<ObjectRef, ObjectFingerprint> left = fingerprints.getOrDefault(component, Map.of());
        return !left.isEmpty() && !left.containsKey(ref);
    }

    /**
     * Returns whether another application owns the object, or has started to execute a command that lists the object.
     */
    public boolean isOwnedByOtherApplication(ComponentKey component, ObjectRef ref) {
        return !component
                .application()
                .equals(owners.getOrDefault(ref, component).application());
    }

    /**
     * Returns whether an object that is missing from the observed state was deleted, as opposed to not having been
     * observed yet.
     */
    public boolean isGone(ObjectRef ref) {
        ComponentKey component = owners.get(ref);
        ObjectFingerprint left = component == null
                ? null
                : fingerprints.getOrDefault(component, Map.of()).get(ref);
        Observation last = seen.get(ref);
        return left == null || (last != null && last.fields() == null && last.version() > left.version());
    }

    private @Nullable ComponentKey recordObservation(ObjectRef ref, Observation now) {
        ComponentKey component = owners.get(ref);
        if (component != null) {
            seen.put(ref, now);
        }
        return component != null && drifted(component, ref) ? component : null;
    }

    /** Returns whether any object of the component has drifted. */
    public boolean drifted(ComponentKey component) {
        return fingerprints.getOrDefault(component, Map.of()).keySet().stream()
                .anyMatch(ref -> drifted(component, ref));
    }

    private boolean drifted(ComponentKey component, ObjectRef ref) {
        ObjectFingerprint left = fingerprints.getOrDefault(component, Map.of()).get(ref);
        Observation last = seen.get(ref);
        return left != null
                && last != null
                && !(last.fields() == null && mayDisappear(ref))
                && last.version() > left.version()
                && !left.fields().equals(last.fields());
    }
}

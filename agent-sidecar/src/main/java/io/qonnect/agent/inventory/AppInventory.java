package io.qonnect.agent.inventory;

import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records which Kubernetes objects the agent manages for an application. Stored as one ConfigMap in the agent's own
 * namespace.
 *
 * @param application the application
 * @param resourceVersion version of the object when it was read or written; null = it does not exist yet
 * @param namespaceCreated whether the agent created, or was about to create, the application's namespace
 * @param components entries by component
 * @param problem why the object is unreadable, as one sentence; null = it is readable. Nothing of the application is
 *     changed while it is unreadable
 */
public record AppInventory(
        AppKey application,
        @Nullable String resourceVersion,
        boolean namespaceCreated,
        Map<String, InventoryEntry> components,
        @Nullable String problem) {
    public AppInventory {
        components = Collections.unmodifiableMap(new TreeMap<>(components));
    }

    /** Returns an empty inventory that is not stored yet. */
    public static AppInventory none(AppKey application) {
        return new AppInventory(application, null, false, Map.of(), null);
    }

    /** Returns whether any component may still exist. True for an unreadable inventory. */
    public boolean runs() {
        return problem != null || components.values().stream().anyMatch(entry -> entry.goneSince() == null);
    }

    /** Returns whether any component has a Secret, which the others may share. */
    public boolean hasSecrets() {
        return components.values().stream()
                .flatMap(entry -> entry.objects().stream())
                .anyMatch(ref -> ref.kind().equals("Secret"));
    }

    public boolean isEmpty() {
        return components.isEmpty() && !namespaceCreated;
    }

    /**
     * Returns the inventory without the components that were gone before the given time. Components that left volume
     * claims behind are kept, as only the inventory records these claims. An unreadable inventory is returned
     * unchanged.
     */
    public AppInventory withoutGoneBefore(Instant time) {
        if (problem != null) {
            return this;
        }
        Map<String, InventoryEntry> left = new TreeMap<>(components);
        left.values()
                .removeIf(entry -> entry.goneSince() != null
                        && entry.goneSince().isBefore(time)
                        && entry.kept().isEmpty()
                        && !entry.details().data());
        return new AppInventory(application, resourceVersion, namespaceCreated, left, null);
    }

    public AppInventory withVersion(@Nullable String version) {
        return new AppInventory(application, version, namespaceCreated, components, problem);
    }

    public AppInventory withComponents(Map<String, InventoryEntry> others) {
        return new AppInventory(application, resourceVersion, namespaceCreated, others, problem);
    }
}

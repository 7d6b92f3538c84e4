package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.planner.copies.input.PlanningInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks which component owns each Kubernetes object, both in the clusters now and in the newest wish. Where the two
 * differ, the object must be handed over to its new component.
 */
public final class ObjectOwnershipTracker {
    private final Map<String, CopyObjects> entries = new TreeMap<>();
    private final Map<String, List<String>> wantedByComponent = new HashMap<>();
    private final Map<String, List<String>> componentsByObject = new HashMap<>();

    /** The objects of each copy before this planning step, keyed by {@code component/cluster}. */
    private final Map<String, CopyObjects> before;

    /** The claims that pods of the newest version mount, and that no component lists. */
    private final Set<String> unlistedClaims = new HashSet<>();

    ObjectOwnershipTracker(PlanningInput input) {
        Decision current = input.current();
        if (current != null) {
            current.objects().forEach(this::put);
        }
        before = Map.copyOf(entries);
        for (ComponentSpec component :
                input.wish().wanted().map(ApplicationSpec::components).orElse(List.of())) {
            Set<String> ids = ObjectIds.recordedFor(component);
            input.claims().unlisted(component.name()).forEach(unlistedClaims::add);
            wantedByComponent.put(component.name(), List.copyOf(ids));
            ids.forEach(id -> componentsByObject
                    .computeIfAbsent(id, none -> new ArrayList<>())
                    .add(component.name()));
        }
    }

    public CopyObjects of(String component, String cluster) {
        CopyObjects known = entries.get(component + "/" + cluster);
        return known == null ? CopyObjects.unknown(component, cluster) : known;
    }

    /**
     * Whether the decision has a list, even an empty one, of a component's Kubernetes objects in a cluster. Decisions
     * of older QONNECT releases have no such lists.
     */
    public boolean knows(String component, String cluster) {
        return entries.containsKey(component + "/" + cluster);
    }

    public CopyObjects of(CopyDraft copy) {
        return of(copy.component, copy.cluster);
    }

    /**
     * Whether an object is among a copy's manifests both before this step and now. If the copy's objects are not
     * recorded, the copy is assumed to have the object.
     */
    public boolean keepsListing(CopyDraft copy, String id) {
        String place = copy.component + "/" + copy.cluster;
        return Stream.of(before.get(place), entries.get(place))
                .allMatch(entry -> entry == null || entry.listed().contains(id));
    }

    public void put(CopyObjects entry) {
        entries.put(entry.component() + "/" + entry.cluster(), entry);
    }

    public List<CopyObjects> all() {
        return List.copyOf(entries.values());
    }

    /** Returns the objects that the newest wish gives a component, sorted. */
    public List<String> wantedBy(String component) {
        return wantedByComponent.getOrDefault(component, List.of());
    }

    /**
     * Returns the components that must take an object over from the component {@code holder}, according to the newest
     * wish. The result is empty if the version still lists the object under {@code holder}.
     */
    public List<String> recipients(String holder, String id) {
        List<String> components = componentsByObject.getOrDefault(id, List.of());
        return components.contains(holder) ? List.of() : components;
    }

    /** Returns the ids of those objects of a copy that belong to other components in the newest wish. */
    public List<String> objectsToHandOver(CopyObjects entry) {
        return entry.all().stream()
                .filter(id -> !recipients(entry.component(), id).isEmpty())
                .toList();
    }

    /** Returns the claims among a copy's objects that the newest version no longer lists, but whose pods mount them. */
    public List<String> claimsStillMounted(CopyObjects entry) {
        return entry.all().stream()
                .filter(id -> unlistedClaims.stream().anyMatch(claim -> ObjectIds.namesClaim(id, claim)))
                .toList();
    }

    /**
     * Whether a copy's objects include claims that another component lists or mounts in the newest version. Such claims
     * must not be deleted with the copy.
     */
    public boolean hasWantedClaims(CopyObjects entry) {
        return objectsToHandOver(entry).stream().anyMatch(ObjectIds::isClaim)
                || !claimsStillMounted(entry).isEmpty();
    }

    /**
     * Returns the object records for a decision: one for each copy, and one for the volume claims that each removed
     * copy left behind.
     */
    public List<CopyObjects> finish(List<Copy> copies, List<RetainedVolumeClaims> kept) {
        Stream<CopyObjects> ofCopies = copies.stream()
                .filter(copy -> knows(copy.component(), copy.cluster()))
                .map(copy -> of(copy.component(), copy.cluster()));
        Stream<CopyObjects> leftBehind = kept.stream()
                .map(claims -> of(claims.component(), claims.cluster()))
                .map(entry -> new CopyObjects(
                        entry.component(),
                        entry.cluster(),
                        entry.all().stream().filter(ObjectIds::isClaim).toList(),
                        List.of(),
                        List.of(),
                        false))
                .filter(entry -> !entry.all().isEmpty());
        return Stream.concat(ofCopies, leftBehind)
                .sorted(Comparator.comparing(CopyObjects::component).thenComparing(CopyObjects::cluster))
                .toList();
    }
}

package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.cluster.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Says which PersistentVolumeClaims the components of an application use, according to their manifests. The claims
 * that a StatefulSet creates from one template have one name together, such as {@code data-db-*}. Claims that an
 * operator creates are known only from the agents' reports.
 */
public final class ClaimUsage {
    private final ApplicationSpec spec;
    private final Map<String, SortedSet<String>> listed = new HashMap<>();
    private final Map<String, SortedSet<String>> mounted = new HashMap<>();
    private final Set<String> listedByAny = new TreeSet<>();
    private final List<List<String>> groups;

    public ClaimUsage(ApplicationSpec spec) {
        this.spec = spec;
        for (ComponentSpec component : spec.components()) {
            SortedSet<String> names = new TreeSet<>();
            ObjectIds.listedBy(component).stream()
                    .filter(ObjectIds::isClaim)
                    .forEach(id -> names.add(ObjectIds.name(id)));
            listed.put(component.name(), names);
            listedByAny.addAll(names);
        }
        for (ComponentSpec component : spec.components()) {
            SortedSet<String> names = new TreeSet<>();
            for (JsonNode manifest : component.manifests()) {
                ClaimMountFinder.of(manifest).forEach(name -> names.add(asListed(name)));
            }
            names.removeAll(listed(component.name()));
            mounted.put(component.name(), names);
        }
        groups = findGroups();
    }

    /** Returns the name under which the application lists a claim: {@code data-db-*} for {@code data-db-0}. */
    public String asListed(String claim) {
        String ofTemplate = ObjectIds.asTemplate(claim);
        return !listedByAny.contains(claim) && listedByAny.contains(ofTemplate) ? ofTemplate : claim;
    }

    /** Returns the claims that a component lists, or that its StatefulSets create. */
    public Set<String> listed(String component) {
        return listed.getOrDefault(component, Collections.emptySortedSet());
    }

    /** Returns the claims that a component's pods mount, although the component does not list them. */
    public Set<String> borrowed(String component) {
        return mounted.getOrDefault(component, Collections.emptySortedSet());
    }

    /** Returns the claims that a component's pods mount, and that no component lists. */
    public List<String> unlisted(String component) {
        return borrowed(component).stream()
                .filter(claim -> !listedByAny.contains(claim))
                .toList();
    }

    /**
     * Returns the groups of components that must run in one cluster because they share a claim. The first component of
     * a group lists one of its claims, if any component does. Components whose tiers or cluster names exclude each
     * other form no group: each of them then means a claim of that name in its own cluster.
     */
    public List<List<String>> groups() {
        return groups;
    }

    /** Returns the group of a component, see {@link #groups}; empty = it shares no claim. */
    public List<String> groupOf(String component) {
        return groups.stream()
                .filter(group -> group.contains(component))
                .findFirst()
                .orElse(List.of());
    }

    /**
     * Returns the claims that a component's pods mount, and that no component of its group lists. QONNECT does not bring these claims to the component's cluster.
     */
    public List<String> outside(String component) {
        return borrowed(component).stream()
                .filter(claim -> groupOf(component).stream()
                        .noneMatch(member -> listed(member).contains(claim)))
                .toList();
    }

    private List<List<String>> findGroups() {
        List<List<ComponentSpec>> groups = new ArrayList<>();
        Stream<ComponentSpec> listersFirst = Stream.concat(
                spec.components().stream()
                        .filter(component -> !listed(component.name()).isEmpty()),
                spec.components().stream()
                        .filter(component -> listed(component.name()).isEmpty()));
        listersFirst
                .filter(component -> !bindingClaims(component).isEmpty())
                .forEach(component -> join(component, groups));
        return groups.stream()
                .filter(group -> group.size() > 1)
                .map(group -> group.stream().map(ComponentSpec::name).toList())
                .toList();
    }

    /** Adds a component to the groups, and merges those groups that the component connects. */
    private void join(ComponentSpec component, List<List<ComponentSpec>> groups) {
        List<ComponentSpec> joined = new ArrayList<>(List.of(component));
        for (List<ComponentSpec> group : List.copyOf(groups)) {
            List<ComponentSpec> merged = new ArrayList<>(joined);
            merged.addAll(joined.size() - 1, group);
            if (group.stream().anyMatch(other -> share(component, other)) && canMeet(merged)) {
                groups.remove(group);
                joined = merged;
            }
        }
        groups.add(joined);
    }

    private boolean share(ComponentSpec one, ComponentSpec other) {
        return !Collections.disjoint(bindingClaims(one), bindingClaims(other));
    }

    /** Returns the claims that bind a component to their other users. A listed claim exists only beside its component. */
    private Set<String> bindingClaims(ComponentSpec component) {
        Set<String> claims = new TreeSet<>(listed(component.name()));
        borrowed(component.name()).stream()
                .filter(claim -> listedByAny.contains(claim)
                        || spec.claimPolicy(claim).orElse(ClaimPolicy.Pinned) != ClaimPolicy.SameEverywhere)
                .forEach(claims::add);
        return claims;
    }

    private static boolean canMeet(List<ComponentSpec> components) {
        Set<Tier> tiers = EnumSet.allOf(Tier.class);
        Set<String> named = new TreeSet<>();
        for (ComponentSpec component : components) {
            if (!component.tiers().isEmpty()) {
                tiers.retainAll(component.tiers());
            }
            named.addAll(component.affinity().clusterNames());
        }
        return !tiers.isEmpty()
                && (named.isEmpty()
                        || named.stream()
                                .anyMatch(cluster -> components.stream()
                                        .allMatch(component ->
                                                component.affinity().allows(cluster))));
    }
}

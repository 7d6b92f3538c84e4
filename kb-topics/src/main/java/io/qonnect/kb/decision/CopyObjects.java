package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ids of the Kubernetes objects that a component has in a cluster, including volume claims left behind.
 *
 * <p>A new application version may move an object to another component. The leader knows only the newest version, so it
 * needs this record to see which component had the object before. Ids have the format of {@code ObjectIds}.
 *
 * @param component the component
 * @param cluster the cluster
 * @param listed objects in the component's manifests, in the version that this cluster runs; sorted
 * @param held objects that have left those manifests, and that stay unchanged until their new component has taken them
 *     over; sorted
 * @param inherited listed objects that the copy took over from another component in this cluster; sorted
 * @param orphaned whether the copy was retired by a deletion that leaves its objects running
 */
public record CopyObjects(
        String component,
        String cluster,
        List<String> listed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> held,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> inherited,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orphaned) {
    public CopyObjects {
        listed = listed == null ? List.of() : listed.stream().sorted().toList();
        held = held == null ? List.of() : held.stream().sorted().toList();
        inherited = inherited == null ? List.of() : inherited.stream().sorted().toList();
    }

    /**
     * Returns this record with {@link #listed} and {@link #held} replaced, and {@link #orphaned} cleared.
     * {@code moreInherited} adds to the objects taken over from other components. Of those, only the ones in
     * {@code nowListed} are kept.
     */
    public CopyObjects with(List<String> nowListed, List<String> nowHeld, Collection<String> moreInherited) {
        List<String> stillInherited = nowListed.stream()
                .filter(id -> inherited.contains(id) || moreInherited.contains(id))
                .toList();
        return new CopyObjects(component, cluster, nowListed, nowHeld, stillInherited, false);
    }

    /**
     * Returns an empty record, for decisions of earlier QONNECT releases, which did not record a component's objects.
     */
    public static CopyObjects unknown(String component, String cluster) {
        return new CopyObjects(component, cluster, List.of(), List.of(), List.of(), false);
    }

    /**
     * Returns the objects that the component lists, and those that it keeps until another component takes them over.
     */
    public List<String> all() {
        return Stream.concat(listed.stream(), held.stream()).toList();
    }
}

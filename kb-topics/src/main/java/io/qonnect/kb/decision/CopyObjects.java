package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The objects that a component has in a cluster, either deployed or as volume claims left behind. A lead knows only the
 * newest application version, so it needs this record to find the objects that a new version hands over to another
 * component. Objects are named as {@code ObjectIds} defines.
 *
 * @param component the component
 * @param cluster the cluster
 * @param listed objects that the copy's generation lists; sorted
 * @param held objects that the copy's generation no longer lists, and that stay unchanged until their new component has
 *     taken them over; sorted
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

    /** Creates the record of a copy that has inherited no objects from another component. */
    public CopyObjects(String component, String cluster, List<String> listed, List<String> held, boolean orphaned) {
        this(component, cluster, listed, held, List.of(), orphaned);
    }

    /**
     * Returns this record with other objects. An object counts as inherited from another component only while it is in
     * {@code nowListed}.
     */
    public CopyObjects with(List<String> nowListed, List<String> nowHeld, Collection<String> moreInherited) {
        List<String> stillInherited = nowListed.stream()
                .filter(id -> inherited.contains(id) || moreInherited.contains(id))
                .toList();
        return new CopyObjects(component, cluster, nowListed, nowHeld, stillInherited, false);
    }

    /**
     * Returns the record of a copy whose objects are unknown, because a lead of an older version decided on the copy.
     */
    public static CopyObjects unknown(String component, String cluster) {
        return new CopyObjects(component, cluster, List.of(), List.of(), false);
    }

    /**
     * Returns the objects that the component lists, and those that it keeps until another component takes them over.
     */
    public List<String> all() {
        return Stream.concat(listed.stream(), held.stream()).toList();
    }
}

package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.Stream;

/**
 * The objects that a component has in a cluster, as a copy or as claims left behind. A lead knows only the newest wish,
 * so this record tells it which objects a new version gives to another component. {@code ObjectIds} forms the names.
 *
 * @param component the component
 * @param cluster the cluster
 * @param listed objects that the copy's generation lists; sorted
 * @param held objects that the copy's generation no longer lists, and that stay as they are until the component that
 *     lists them now has them; sorted
 * @param orphaned whether the copy was retired by a deletion that leaves its objects running
 */
public record CopyObjects(
        String component,
        String cluster,
        List<String> listed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> held,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orphaned) {
    public CopyObjects {
        listed = listed == null ? List.of() : listed.stream().sorted().toList();
        held = held == null ? List.of() : held.stream().sorted().toList();
    }

    /** Returns the entry of a copy whose objects are unknown, because an older lead decided it. */
    public static CopyObjects unknown(String component, String cluster) {
        return new CopyObjects(component, cluster, List.of(), List.of(), false);
    }

    /** Returns the listed and the held objects. */
    public List<String> all() {
        return Stream.concat(listed.stream(), held.stream()).toList();
    }
}

package io.qonnect.kb.application;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the components that cannot get a version in waves, because the version passes an object from or to them. An object
 * belongs to the component that applied it last, so copies with the old version would take it back from its new component.
 */
public final class ObjectPassingDetector {
    private ObjectPassingDetector() {}

    /** Whether an object that cannot be shared passes between a component and another one that may run in the same cluster. */
    public static boolean passesObjects(ApplicationSpec before, ApplicationSpec after, String component) {
        return loses(before, after, component) || loses(after, before, component);
    }

    /** Whether a component lists an object in one version that only other components list in the other. */
    private static boolean loses(ApplicationSpec one, ApplicationSpec other, String name) {
        ComponentSpec holder = one.component(name).orElse(null);
        if (holder == null) {
            return false;
        }
        Set<String> lost = new HashSet<>(ObjectIds.listedBy(holder));
        lost.removeIf(id -> !ObjectIds.needsHandover(id));
        other.component(name).map(ObjectIds::listedBy).ifPresent(lost::removeAll);
        return other.components().stream()
                .anyMatch(taker -> mayMeet(holder, taker) && !Collections.disjoint(lost, ObjectIds.listedBy(taker)));
    }

    private static boolean mayMeet(ComponentSpec one, ComponentSpec other) {
        return one.tiers().isEmpty() || other.tiers().isEmpty() || !Collections.disjoint(one.tiers(), other.tiers());
    }
}

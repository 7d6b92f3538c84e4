package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import java.util.List;
import java.util.Set;

/**
 * The wish from which the copies of a slot are rendered.
 *
 * @param application that wish, which also has the objects that the component shares
 * @param objects the ids of the objects that the component lists or shares, sorted
 */
public record SlotVersion(long generation, ApplicationSpec application, ComponentSpec component, List<String> objects) {
    public static SlotVersion of(long generation, ApplicationSpec application, ComponentSpec component) {
        Set<String> ids = ObjectIds.recordedFor(component);
        return new SlotVersion(generation, application, component, List.copyOf(ids));
    }
}

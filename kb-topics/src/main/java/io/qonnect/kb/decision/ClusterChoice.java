package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster chosen for a component, with reasons.
 *
 * @param component name of the component
 * @param cluster the chosen cluster
 * @param previous the component's previous cluster; null at the first placement
 * @param total score of the chosen cluster, 0 to 1
 * @param why explanatory sentences, the most important first: the deciding objective, the two values compared, and the
 *     best rejected cluster with its gap
 * @param done identifies the manifests of a component that consists only of completed Jobs. Such a component is not
 *     started again until its manifests change. Null = the component has work to do
 * @param byDistance whether the round-trip times between components influenced the choice. If so, they keep counting
 *     even when none is known any more, so that components that were placed together stay together
 * @param slotId see {@link Slot#id()}. Sites have no choice
 */
public record ClusterChoice(
        String component,
        String cluster,
        @Nullable String previous,
        double total,
        List<String> why,
        @Nullable String done,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean byDistance,
        @JsonProperty("slot") @Nullable String slotId) {
    public ClusterChoice {
        why = List.copyOf(why);
    }

    /**
     * Returns a copy that records that all Jobs of the component have completed, so that they are not run again.
     * {@code manifests} identifies the version of the manifests that completed; null = the component still has to run.
     */
    public ClusterChoice withDone(@Nullable String manifests) {
        return new ClusterChoice(component, cluster, previous, total, why, manifests, byDistance, slotId);
    }

    /** Returns the slot that the cluster was chosen for. */
    public Slot slot() {
        return new Slot(component, slotId);
    }

    public ClusterChoice forSlot(Slot slot) {
        return new ClusterChoice(component, cluster, previous, total, why, done, byDistance, slot.id());
    }
}

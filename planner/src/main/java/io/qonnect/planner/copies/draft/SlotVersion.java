package io.qonnect.planner.copies.draft;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Spread;
import java.util.List;
import java.util.Optional;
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

    /** Returns what a component runs in the baseline. Where it runs is always as the newest wish says. */
    public static Optional<SlotVersion> ofBaseline(ApplicationSpec baseline, long generation, ComponentSpec newest) {
        Spread spread = newest.spread();
        return baseline.component(newest.name())
                .map(old -> old.withTiers(newest.tiers())
                        .withAffinity(newest.affinity())
                        .withMovedTo(newest.movedTo())
                        .withSpread(
                                spread == null
                                        ? null
                                        : new Spread(
                                                spread.clusters(),
                                                spread.across(),
                                                old.spread() == null
                                                        ? List.of()
                                                        : old.spread().overrides())))
                .map(component -> of(generation, baseline, component));
    }
}

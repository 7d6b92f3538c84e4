package io.qonnect.client.backup;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the copies that clusters run with those that an application of a backup asks for. The lead stops the surplus. An
 * older {@code backup} command leaves out the field {@code spread}, so that all but one copy would be surplus.
 */
final class SurplusCopyCheck {
    private SurplusCopyCheck() {}

    /**
     * A component that runs in more clusters than it should.
     *
     * @param exceedsMove whether a move, which adds one copy, cannot explain the surplus
     */
    record Surplus(String sentence, boolean exceedsMove) {}

    /**
     * Returns the surplus of each component.
     *
     * @param view has the agents' reports
     */
    static List<Surplus> of(Application application, FederationView view) {
        List<Surplus> found = new ArrayList<>();
        for (ComponentSpec component : application.spec().components()) {
            // an entry may stand beside each copy of its pods
            if (component.entry() == null && !component.runsAtAllSites()) {
                int wanted = component.spread() == null ? 1 : component.spread().clusters();
                int running = RunningCopyFinder.clustersOf(
                                view, application.key().component(component.name()), any -> true)
                        .size();
                if (running > wanted) {
                    found.add(new Surplus(
                            "The component " + component.name() + " runs in " + running
                                    + " clusters, and the backup wants it in " + wanted + ".",
                            running > wanted + 1));
                }
            }
        }
        return found;
    }
}

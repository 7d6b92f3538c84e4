package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.SimulatedFederation;
import java.util.ArrayList;
import java.util.List;

/** Chooses which features of a run one application has. */
final class VersionEditors {

    private VersionEditors() {}

    /**
     * Draws the editors of an application's versions. Features do not combine with full clusters or regrouped
     * components where the checks could not say which result is right.
     *
     * @param stateful whether the application lists a claim already
     */
    static List<VersionEditor> draw(SimulatedFederation world, AppKey app, boolean stateful) {
        boolean exclusive = world.users.isExclusive(app);
        boolean regrouped = world.users.isRegrouped(app);
        List<VersionEditor> editors = new ArrayList<>();
        if (world.options.has(Feature.Jobs) && !exclusive) {
            editors.add(new JobVersionEditor(world.engine.random("jobs"), !world.crowded, !regrouped));
        }
        if (world.options.has(Feature.ClaimsInUse) && !stateful && !regrouped && !exclusive && !world.crowded) {
            ClaimVersionEditor claims = new ClaimVersionEditor(world.engine.random("claims"));
            if (world.brokenCluster == null || !claims.concerns(world.brokenCluster.component())) {
                editors.add(claims);
            }
        }
        if (world.users.renames(app)) {
            editors.add(new RenameVersionEditor(world.engine.random("renames"), world::faults));
        }
        return editors;
    }
}

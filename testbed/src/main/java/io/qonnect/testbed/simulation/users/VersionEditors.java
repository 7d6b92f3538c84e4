package io.qonnect.testbed.simulation.users;

import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.model.SimEnvironment;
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
    static List<VersionEditor> draw(
            SimEnvironment world, boolean stateful, boolean exclusive, boolean regrouped, boolean renames) {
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
        if (renames) {
            editors.add(new RenameVersionEditor(world.engine.random("renames"), world::faults));
        }
        return editors;
    }
}

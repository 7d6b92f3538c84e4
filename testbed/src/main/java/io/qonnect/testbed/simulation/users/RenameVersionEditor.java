package io.qonnect.testbed.simulation.users;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.command.Command;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives one workload of an application a ConfigMap with a generated name. New versions rename the ConfigMap, the
 * workload, or both. While faults are injected, the pods of some versions never become ready.
 */
public final class RenameVersionEditor implements VersionEditor {

    private static final String NEVER_READY = "example.org/never-ready";

    private final SplittableRandom random;
    private final BooleanSupplier faults;
    private final String component;
    private int settings;
    private int workload;

    RenameVersionEditor(SplittableRandom random, BooleanSupplier faults) {
        this.random = random;
        this.faults = faults;
        this.component = random.nextBoolean() ? "productpage" : "ratings";
    }

    /** Whether the roll-out of a command is stuck in every cluster. */
    public static boolean isStuck(Command command) {
        return command.objects().stream()
                .anyMatch(object -> object.at("/metadata/annotations").has(NEVER_READY));
    }

    @Override
    public ApplicationSpec edit(ApplicationSpec spec, @Nullable ApplicationSpec previous, long generation) {
        // There are few names, so that a version sometimes lists an object again that still waits to be removed.
        settings = random.nextBoolean() ? settings : random.nextInt(4);
        workload = random.nextBoolean() ? workload : random.nextInt(3);
        boolean stuck = faults.getAsBoolean() && previous != null && random.nextInt(4) == 0;
        return VersionEditor.editManifests(spec, component, manifests -> {
            ObjectNode deployment = VersionEditor.deployment(manifests);
            deployment.withObject("/metadata").put("name", component + "-v" + (workload + 1));
            deployment
                    .withArray("/spec/template/spec/volumes")
                    .addObject()
                    .put("name", "settings")
                    .putObject("configMap")
                    .put("name", "settings-" + settings);
            if (stuck) {
                deployment.withObject("/metadata/annotations").put(NEVER_READY, "true");
            }
            manifests.add(SimManifests.manifest("v1", "ConfigMap", "settings-" + settings));
        });
    }
}

package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;

/** Checks the deletion of an object that a new version has dropped against the pods that the cluster really has. */
final class PruningRules {

    private PruningRules() {}

    /** Checks that no pod mounts the object, and that a workload with a ready pod goes only when its successors have ready pods. */
    static void checkDeletion(SimMemberCluster cluster, Command command, String id) {
        AppKey app = command.component().application();
        String deletion = "%s deletes %s of %s at %s"
                .formatted(
                        cluster.name, id, command.component(), command.stamp().text());
        String user = cluster.pods.users(app).get(id);
        InvariantViolation.unless(
                user == null, Invariant.Pruning, "%s, and a pod of %s mounts it", deletion, String.valueOf(user));
        if (cluster.pods.hasReadyPod(app, id)) {
            command.objects().stream()
                    .map(ObjectIds::of)
                    .filter(successor -> successor.startsWith("Deployment/"))
                    .forEach(successor -> InvariantViolation.unless(
                            cluster.pods.hasReadyPod(app, successor),
                            Invariant.Pruning,
                            "%s, which serves, and its successor %s does not",
                            deletion,
                            successor));
        }
    }
}

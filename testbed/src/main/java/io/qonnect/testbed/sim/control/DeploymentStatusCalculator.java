package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.time.Instant;
import java.util.List;

/** Computes the status of a Deployment from its ReplicaSets, including its progress. */
final class DeploymentStatusCalculator {
    private final ObjectClient objects;
    private final WorkQueue work;
    private final Reconciler deploymentReconciler;

    DeploymentStatusCalculator(ObjectClient objects, WorkQueue work, Reconciler deploymentReconciler) {
        this.objects = objects;
        this.work = work;
        this.deploymentReconciler = deploymentReconciler;
    }

    void write(String namespace, String name, String currentUid) {
        StoredObject deployment = objects.getUnlessDeleting(KindRegistry.DEPLOYMENT, namespace, name);
        if (deployment == null) {
            return;
        }
        List<StoredObject> sets = objects.controlledBy(deployment, KindRegistry.REPLICA_SET);
        int total = sum(sets, "/status/replicas");
        int available = sum(sets, "/status/availableReplicas");
        int updated = sets.stream()
                .filter(s -> s.uid().equals(currentUid))
                .mapToInt(s -> ObjectClient.number(s, "/status/replicas"))
                .sum();
        int missing = Math.max(0, sum(sets, "/spec/replicas") - available);
        objects.editStatus(deployment, status -> {
            int before = status.path("updatedReplicas").asInt();
            int availableBefore = status.path("availableReplicas").asInt();
            ObjectClient.count(status, "replicas", total);
            ObjectClient.count(status, "updatedReplicas", updated);
            ObjectClient.count(status, "readyReplicas", sum(sets, "/status/readyReplicas"));
            ObjectClient.count(status, "availableReplicas", available);
            ObjectClient.count(status, "unavailableReplicas", missing);
            status.put(
                    "observedGeneration",
                    deployment.metadata().path("generation").asLong());
            boolean progressed = updated > before || available > availableBefore;
            conditions(deployment, status, progressed);
        });
    }

    private static int sum(List<StoredObject> sets, String pointer) {
        return sets.stream().mapToInt(s -> ObjectClient.number(s, pointer)).sum();
    }

    private void conditions(StoredObject deployment, ObjectNode status, boolean progressed) {
        RolloutLimits rollout = RolloutLimits.of(deployment.object());
        int available = status.path("availableReplicas").asInt();
        boolean enough = available >= rollout.wanted() - (rollout.recreate() ? 0 : rollout.unavailable());
        ObjectClient.condition(
                status,
                "Available",
                enough,
                enough ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable",
                "Deployment " + (enough ? "has" : "does not have") + " minimum availability.");
        boolean complete = status.path("updatedReplicas").asInt() == rollout.wanted()
                && status.path("replicas").asInt() == rollout.wanted()
                && available >= rollout.wanted();
        progress(deployment, status, complete, progressed);
    }

    private void progress(StoredObject deployment, ObjectNode status, boolean complete, boolean progressed) {
        JsonNode before = ObjectClient.condition(deployment.object(), "Progressing");
        String since = before.path("lastUpdateTime").asText();
        boolean newer = deployment.object().at("/status/observedGeneration").asLong()
                < deployment.metadata().path("generation").asLong();
        boolean moves = progressed || newer || since.isEmpty();
        long deadline = ObjectClient.number(deployment, "/spec/progressDeadlineSeconds");
        boolean was = before.path("reason").asText().equals("ProgressDeadlineExceeded");
        boolean late = !complete
                && !moves
                && (was || Instant.parse(since).plusSeconds(deadline).isBefore(Instant.now()));
        String reason = complete ? "NewReplicaSetAvailable" : late ? "ProgressDeadlineExceeded" : "ReplicaSetUpdated";
        boolean same = before.path("reason").asText().equals(reason);
        ObjectClient.condition(
                status,
                "Progressing",
                !late,
                reason,
                "Deployment \"" + deployment.name() + "\" "
                        + (complete
                                ? "has successfully progressed."
                                : late ? "has timed out progressing." : "is progressing."));
        for (JsonNode condition : status.path("conditions")) {
            boolean progressing = condition.path("type").asText().equals("Progressing");
            if (!condition.has("lastUpdateTime") || (progressing && (moves || !same))) {
                ((ObjectNode) condition).put("lastUpdateTime", ObjectClient.now());
            }
        }
        if (!complete && !late && moves) {
            work.enqueueAfter(
                    deadline * 1_000 + 1_100,
                    "Deployment/" + deployment.key(),
                    () -> deploymentReconciler.reconcile(deployment.namespace(), deployment.name()));
        }
    }
}

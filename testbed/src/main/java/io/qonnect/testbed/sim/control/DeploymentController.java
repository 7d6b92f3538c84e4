package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.api.NameSuffixGenerator;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rolls out Deployments: one ReplicaSet per pod template; the newest is scaled up and the older ones down. */
final class DeploymentController implements Reconciler {
    static final String REVISION = "deployment.kubernetes.io/revision";
    private static final String HASH = "pod-template-hash";
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final ObjectClient objects;
    private final DeploymentStatusCalculator status;

    DeploymentController(ObjectClient objects, WorkQueue work) {
        this.objects = objects;
        this.status = new DeploymentStatusCalculator(objects, work, this);
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject deployment = objects.getUnlessDeleting(KindRegistry.DEPLOYMENT, namespace, name);
        if (deployment == null) {
            return;
        }
        objects.adopt(deployment, KindRegistry.REPLICA_SET, set -> true);
        List<StoredObject> sets = objects.controlledBy(deployment, KindRegistry.REPLICA_SET);
        StoredObject newest = newest(deployment, sets);
        List<StoredObject> old = sets.stream()
                .filter(s -> newest == null || !s.uid().equals(newest.uid()))
                .toList();
        boolean paused = deployment.object().at("/spec/paused").asBoolean();
        StoredObject current = newest != null || paused ? newest : create(deployment, old);
        if (current != null) {
            revise(deployment, current, old);
            scale(deployment, current, old);
        }
        status.write(namespace, name, current == null ? "" : current.uid());
        cleanUp(deployment, old);
    }

    private static @Nullable StoredObject newest(StoredObject deployment, List<StoredObject> sets) {
        JsonNode template = deployment.object().at("/spec/template");
        return sets.stream()
                .filter(s -> !s.deleting()
                        && normalizeTemplate(s.object().at("/spec/template")).equals(normalizeTemplate(template)))
                .max(Comparator.comparingLong(DeploymentController::revision))
                .orElse(null);
    }

    private static JsonNode normalizeTemplate(JsonNode template) {
        ObjectNode copy = template.deepCopy();
        ObjectNode metadata = copy.withObject("/metadata");
        metadata.remove("creationTimestamp");
        metadata.withObject("/labels").remove(HASH);
        return copy;
    }

    static long revision(StoredObject set) {
        return set.metadata().path("annotations").path(REVISION).asLong();
    }

    private StoredObject create(StoredObject deployment, List<StoredObject> old) {
        String hash = NameSuffixGenerator.hash(Json.text(deployment.object().at("/spec/template")));
        ObjectNode set = ObjectClient.controlled(deployment, deployment.name() + "-" + hash, null);
        ObjectNode metadata = set.withObject("/metadata");
        ObjectNode template = deployment.object().at("/spec/template").deepCopy();
        ObjectNode labels =
                template.withObject("/metadata").withObject("/labels").put(HASH, hash);
        metadata.set("labels", labels.deepCopy());
        metadata.set("annotations", annotations(deployment, next(old)));
        ObjectNode spec = set.putObject("spec");
        spec.put("replicas", 0);
        spec.set("selector", deployment.object().at("/spec/selector").deepCopy());
        spec.withObject("/selector").withObject("/matchLabels").put(HASH, hash);
        spec.set("template", template);
        return objects.create(KindRegistry.REPLICA_SET, set);
    }

    private static long next(List<StoredObject> old) {
        return 1 + old.stream().mapToLong(DeploymentController::revision).max().orElse(0);
    }

    private static ObjectNode annotations(StoredObject deployment, long revision) {
        JsonNode own = deployment.metadata().path("annotations");
        ObjectNode annotations = own.isObject() ? own.deepCopy() : Json.mapper().createObjectNode();
        annotations.remove(LAST_APPLIED);
        return annotations.put(REVISION, Long.toString(revision));
    }

    /**
     * Writes the highest revision number to the newest ReplicaSet and to the Deployment. Also copies the Deployment's
     * annotations to that ReplicaSet.
     */
    private void revise(StoredObject deployment, StoredObject current, List<StoredObject> old) {
        long revision = Math.max(revision(current), next(old));
        ObjectNode annotations = annotations(deployment, revision);
        if (!current.metadata().path("annotations").equals(annotations)) {
            objects.edit(current, set -> set.withObject("/metadata").set("annotations", annotations));
        }
        String text = Long.toString(revision);
        if (!deployment.metadata().path("annotations").path(REVISION).asText().equals(text)) {
            objects.editWithStatus(
                    deployment,
                    d -> d.withObject("/metadata").withObject("/annotations").put(REVISION, text));
        }
    }

    private void scale(StoredObject deployment, StoredObject current, List<StoredObject> old) {
        RolloutLimits rollout = RolloutLimits.of(deployment.object());
        int now = replicas(current);
        int others = old.stream().mapToInt(DeploymentController::replicas).sum();
        int wanted = rollout.wanted();
        if (rollout.recreate()) {
            old.stream().filter(s -> replicas(s) > 0).forEach(s -> scale(s, 0));
            boolean gone = old.stream()
                    .allMatch(s ->
                            objects.controlledBy(s, KindRegistry.POD).stream().allMatch(ObjectClient::isFinished));
            scale(current, gone ? wanted : now);
            return;
        }
        if (others == 0 || now > wanted) {
            scale(current, wanted);
        } else if (now < wanted) {
            int surgeHeadroom = wanted + rollout.surge() - now - others;
            scale(current, Math.min(wanted, now + Math.max(0, surgeHeadroom)));
        }
        shrink(rollout, current, old);
    }

    /**
     * Scales the old ReplicaSets down, unavailable pods first. Available pods are removed only while more than the
     * required minimum are available.
     */
    private void shrink(RolloutLimits rollout, StoredObject current, List<StoredObject> old) {
        StoredObject fresh = objects.get(KindRegistry.REPLICA_SET, current.namespace(), current.name());
        int now = fresh == null ? 0 : replicas(fresh);
        int nowAvailable = fresh == null ? 0 : available(fresh);
        int least = rollout.wanted() - rollout.unavailable();
        int others = old.stream().mapToInt(DeploymentController::replicas).sum();
        int spare = now + others - least - (now - nowAvailable);
        int tooMany = nowAvailable
                + old.stream().mapToInt(DeploymentController::available).sum()
                - least;
        List<StoredObject> oldest = new ArrayList<>(old);
        oldest.sort(Comparator.comparingLong(DeploymentController::revision));
        for (StoredObject set : oldest) {
            int unhealthy = Math.max(0, Math.min(spare, replicas(set) - available(set)));
            int healthy = Math.max(0, Math.min(Math.min(spare - unhealthy, tooMany), available(set)));
            if (unhealthy + healthy > 0) {
                scale(set, replicas(set) - unhealthy - healthy);
                spare -= unhealthy + healthy;
                tooMany -= healthy;
            }
        }
    }

    private static int replicas(StoredObject set) {
        return ObjectClient.number(set, "/spec/replicas");
    }

    private static int available(StoredObject set) {
        return Math.min(replicas(set), ObjectClient.number(set, "/status/availableReplicas"));
    }

    private void scale(StoredObject set, int replicas) {
        if (replicas(set) != replicas) {
            objects.edit(set, s -> s.withObject("/spec").put("replicas", replicas));
        }
    }

    private void cleanUp(StoredObject deployment, List<StoredObject> old) {
        int kept = ObjectClient.number(deployment, "/spec/revisionHistoryLimit");
        List<StoredObject> empty = old.stream()
                .filter(s -> replicas(s) == 0 && ObjectClient.number(s, "/status/replicas") == 0 && !s.deleting())
                .sorted(Comparator.comparingLong(DeploymentController::revision))
                .toList();
        empty.stream().limit(Math.max(0, empty.size() - kept)).forEach(objects::delete);
    }
}

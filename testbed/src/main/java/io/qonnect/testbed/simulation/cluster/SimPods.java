package io.qonnect.testbed.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The pods of the Deployments in one member cluster, with the ConfigMaps that they mount. A roll-out starts a new pod
 * beside the ready one, which ends some time after the new pod has become ready.
 */
public final class SimPods {

    private static final class Pod {
        final String workload;
        final Set<String> uses;
        boolean ready;

        Pod(JsonNode deployment) {
            this.workload = ObjectIds.of(deployment);
            this.uses = new TreeSet<>();
            deployment
                    .findValues("configMap")
                    .forEach(volume ->
                            uses.add("ConfigMap/" + volume.path("name").asText()));
        }
    }

    private final SimEnvironment world;
    private final ClusterContext cluster;

    /** The pods of each application, oldest first. */
    private final Map<AppKey, List<Pod>> pods = new TreeMap<>();

    SimPods(SimEnvironment world, ClusterContext cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    private List<Pod> of(AppKey app) {
        return pods.computeIfAbsent(app, none -> new ArrayList<>());
    }

    private Optional<Pod> newest(AppKey app, String workload) {
        return of(app).stream().filter(pod -> pod.workload.equals(workload)).reduce((older, newer) -> newer);
    }

    private static List<JsonNode> deployments(Command command) {
        return command.objects().stream()
                .filter(object -> object.path("kind").asText().equals("Deployment"))
                .toList();
    }

    /** Starts a pod for each Deployment of a command, in place of the pods that never became ready. */
    void rollOut(Command command) {
        List<Pod> ofApp = of(command.component().application());
        for (JsonNode deployment : deployments(command)) {
            Pod next = new Pod(deployment);
            ofApp.removeIf(pod -> pod.workload.equals(next.workload) && !pod.ready);
            ofApp.add(next);
        }
    }

    /** Makes the newest pods of a command ready, and ends the pods that they replace. */
    void available(Command command, Runnable whenOldPodsEnded) {
        AppKey app = command.component().application();
        List<Pod> replaced = new ArrayList<>();
        for (JsonNode deployment : deployments(command)) {
            newest(app, ObjectIds.of(deployment)).ifPresent(next -> {
                next.ready = true;
                of(app).stream()
                        .filter(pod -> pod != next && pod.workload.equals(next.workload))
                        .forEach(replaced::add);
            });
        }
        world.engine.after(
                world.engine.span(cluster.name() + " pods", 10, 200), cluster.name() + " ends old pods", () -> {
                    of(app).removeAll(replaced);
                    whenOldPodsEnded.run();
                });
    }

    /** Ends the pods of a deleted object. */
    void delete(AppKey app, String id) {
        of(app).removeIf(pod -> pod.workload.equals(id));
    }

    /** Returns the workload of a pod that mounts an object, for each such object. */
    public Map<String, String> users(AppKey app) {
        Map<String, String> users = new TreeMap<>();
        of(app).forEach(pod -> pod.uses.forEach(id -> users.put(id, pod.workload)));
        return users;
    }

    /** Returns the objects that the pods of a workload mount. */
    Set<String> usedBy(AppKey app, String workload) {
        return newest(app, workload).map(pod -> pod.uses).orElse(Set.of());
    }

    public boolean hasReadyPod(AppKey app, String workload) {
        return of(app).stream().anyMatch(pod -> pod.workload.equals(workload) && pod.ready);
    }
}

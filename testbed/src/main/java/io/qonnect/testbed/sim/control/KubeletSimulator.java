package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Simulates the kubelets: nodes become ready, pods start after a delay or crash, and stop after a delay. */
final class KubeletSimulator implements Reconciler {
    private final ObjectClient objects;
    private final WorkQueue work;
    private volatile PodBehaviour behaviour;

    KubeletSimulator(ObjectClient objects, WorkQueue work, PodBehaviour behaviour) {
        this.objects = objects;
        this.work = work;
        this.behaviour = behaviour;
    }

    void setPodBehaviour(PodBehaviour next) {
        behaviour = next;
    }

    /** Marks a new node as ready. */
    void node(String name) {
        StoredObject node = objects.get(KindRegistry.NODE, "", name);
        if (node == null || !ObjectClient.condition(node.object(), "Ready").isMissingNode()) {
            return;
        }
        objects.editStatus(node, status -> {
            ready(status, "Ready", true, "KubeletReady", "kubelet is posting ready status");
            ready(status, "MemoryPressure", false, "KubeletHasSufficientMemory", "kubelet has sufficient memory");
            ready(status, "DiskPressure", false, "KubeletHasNoDiskPressure", "kubelet has no disk pressure");
            status.putObject("nodeInfo").put("kubeletVersion", "fake").put("operatingSystem", "linux");
            status.put("phase", "Running");
            status.putArray("addresses").addObject().put("address", name).put("type", "Hostname");
        });
    }

    private static void ready(ObjectNode status, String type, boolean holds, String reason, String message) {
        ObjectClient.condition(status, type, holds, reason, message);
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject pod = objects.get(KindRegistry.POD, namespace, name);
        if (pod == null || pod.object().at("/spec/nodeName").asText().isEmpty()) {
            return;
        }
        if (pod.deleting()) {
            after(behaviour.stop().toMillis(), "stop", pod, this::stop);
            return;
        }
        String phase = pod.object().at("/status/phase").asText();
        if (phase.equals("Pending") && !pod.object().path("status").has("podIP")) {
            creating(pod);
            long min = behaviour.startMin().toMillis();
            long max = behaviour.startMax().toMillis();
            after(ThreadLocalRandom.current().nextLong(min, max + 1), "start", pod, this::start);
        }
    }

    /** Continues starting a pending pod after the cluster was restarted. */
    void resume(StoredObject pod) {
        if (!pod.deleting()
                && pod.object().at("/status/phase").asText().equals("Pending")
                && pod.object().path("status").has("podIP")) {
            after(behaviour.startMin().toMillis(), "start", pod, this::start);
        }
    }

    private void after(long millis, String what, StoredObject pod, Consumer<StoredObject> step) {
        work.enqueueAfter(millis, what + "/" + pod.uid(), () -> {
            StoredObject now = objects.get(KindRegistry.POD, pod.namespace(), pod.name());
            if (now != null && now.uid().equals(pod.uid())) {
                step.accept(now);
            }
        });
    }

    private void creating(StoredObject pod) {
        int number = pod.uid().hashCode() & 0xffff;
        objects.editStatus(pod, status -> {
            status.put("phase", "Pending").put("hostIP", "10.0.0.1");
            status.put("podIP", "10.244." + (number >> 8) + "." + (number & 0xff));
            status.put("startTime", ObjectClient.now());
            ready(status, "PodScheduled", true, "", "");
            ready(status, "Initialized", true, "", "");
            ready(status, "Ready", false, "ContainersNotReady", "");
            ready(status, "ContainersReady", false, "ContainersNotReady", "");
            containers(pod, status, false, 0, "waiting", "ContainerCreating");
        });
    }

    private void start(StoredObject pod) {
        if (pod.deleting()) {
            return;
        }
        boolean fails = PodFailureAnnotation.of(pod.object());
        objects.editStatus(pod, status -> {
            status.put("phase", "Running");
            ready(status, "Ready", !fails, fails ? "ContainersNotReady" : "", "");
            ready(status, "ContainersReady", !fails, fails ? "ContainersNotReady" : "", "");
            if (fails) {
                containers(pod, status, false, 5, "waiting", "CrashLoopBackOff");
                recordCrash(pod, status);
            } else {
                containers(pod, status, true, 0, "running", "");
            }
        });
        JsonNode owner = pod.metadata().path("ownerReferences").path(0);
        if (!fails && owner.path("kind").asText().equals("Job")) {
            after(0, "finish", pod, this::finish);
        }
    }

    /** Gives the first container of a failing pod the exit and the last words that {@link PodBehaviour#LAST_WORDS} asks for. */
    private static void recordCrash(StoredObject pod, ObjectNode status) {
        JsonNode words = pod.metadata().path("annotations").path(PodBehaviour.LAST_WORDS);
        if (words.isTextual() && status.at("/containerStatuses/0") instanceof ObjectNode container) {
            String now = ObjectClient.now();
            container
                    .putObject("lastState")
                    .putObject("terminated")
                    .put("exitCode", 1)
                    .put("reason", "Error")
                    .put("message", words.textValue())
                    .put("startedAt", now)
                    .put("finishedAt", now);
        }
    }

    private void finish(StoredObject pod) {
        objects.editStatus(pod, status -> {
            status.put("phase", "Succeeded");
            ready(status, "Ready", false, "PodCompleted", "");
            ready(status, "ContainersReady", false, "PodCompleted", "");
            containers(pod, status, false, 0, "terminated", "Completed");
        });
    }

    private void stop(StoredObject pod) {
        if (pod.deleting()) {
            objects.deleteNow(pod);
        }
    }

    private static void containers(
            StoredObject pod, ObjectNode status, boolean ready, int restarts, String state, String reason) {
        var statuses = status.putArray("containerStatuses");
        for (JsonNode container : pod.object().at("/spec/containers")) {
            ObjectNode one = statuses.addObject();
            one.put("name", container.path("name").asText())
                    .put("image", container.path("image").asText());
            one.put("imageID", container.path("image").asText()).put("ready", ready);
            one.put("restartCount", restarts).put("started", ready);
            ObjectNode inside = one.putObject("state").putObject(state);
            if (state.equals("running")) {
                inside.put("startedAt", ObjectClient.now());
            } else {
                inside.put("reason", reason);
            }
            if (state.equals("terminated")) {
                inside.put("exitCode", 0);
            }
        }
    }
}

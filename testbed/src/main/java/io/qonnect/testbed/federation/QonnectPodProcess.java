package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.ProcessPauser;
import io.qonnect.testbed.process.UnixSignalSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A QONNECT process that runs in a pod. The kubelet restarts the process when it ends, and a Deployment replaces the
 * pod when the node is lost.
 */
public final class QonnectPodProcess implements ManagedProcess {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long NONE = -1;

    private final String name;
    private final ClusterApiClient cluster;
    private final String namespace;
    private final String selector;
    private final Path log;

    /**
     * The container run (pod uid and restart count) that was just terminated or killed; empty if there is none.
     * {@link #isReady} ignores this run, because the kubelet still reports it as ready for a moment.
     */
    private String ended = "";

    /**
     * Creates a handle for the pods of a component.
     *
     * @param component value of the label {@code app.kubernetes.io/component}: {@code agent}, {@code lead},
     *     {@code streams}
     * @param log file to which the pod's output is copied
     */
    QonnectPodProcess(String name, ClusterApiClient cluster, String namespace, String component, Path log) {
        this.name = name;
        this.cluster = cluster;
        this.namespace = namespace;
        this.selector = "app.kubernetes.io/component=" + component;
        this.log = log;
    }

    @Override
    public String name() {
        return name;
    }

    ClusterApiClient cluster() {
        return cluster;
    }

    /** Returns the newest pod that is not being deleted. */
    public Optional<JsonNode> pod() {
        return cluster.list(ApiResource.PODS, namespace, selector).stream()
                .filter(pod -> pod.at("/metadata/deletionTimestamp").isMissingNode())
                .max(Comparator.comparing(
                        pod -> pod.at("/metadata/creationTimestamp").asText()));
    }

    /** Returns the pod's name, by which the process identifies itself in Kafka records; empty if there is no pod. */
    public String podName() {
        return pod().map(pod -> pod.at("/metadata/name").asText()).orElse("");
    }

    @Override
    public long pid() {
        try {
            return pod().flatMap(
                            pod -> PodProcessFinder.find(pod.at("/metadata/uid").asText()))
                    .orElse(NONE);
        } catch (TestbedException lost) {
            return NONE;
        }
    }

    /** Always returns true, so that {@link ProcessSupervisor} leaves restarts to the kubelet. */
    @Override
    public boolean alive() {
        return true;
    }

    @Override
    public Path log() {
        return log;
    }

    @Override
    public void terminate() {
        end("TERM");
    }

    @Override
    public void kill() {
        end("KILL");
    }

    private synchronized void end(String signal) {
        long pid = pid();
        if (pid != NONE) {
            ended = pod().map(QonnectPodProcess::run).orElse("");
            UnixSignalSender.send(signal, pid);
            ProcessHandle.of(pid).ifPresent(process -> process.onExit().join());
        }
    }

    @Override
    public void pause() {
        ProcessPauser.pause(pid());
    }

    @Override
    public void resume() {
        UnixSignalSender.send("CONT", pid());
    }

    @Override
    public synchronized void restart() {
        if (ended.isEmpty()) {
            kill();
        }
        awaitReady();
        ended = "";
    }

    /** Deletes the pod, as a restart of its Deployment does, and returns when its process has ended. */
    public void replace() {
        JsonNode old = pod().orElseThrow(() -> new TestbedException(name + " has no pod"));
        long pid = pid();
        cluster.delete(ApiResource.PODS, namespace, old.at("/metadata/name").asText());
        ProcessHandle.of(pid).ifPresent(process -> process.onExit().join());
    }

    /** Scales the pod's Deployment to zero, and returns when the pod is gone. */
    public void scaleToZero() {
        ObjectNode change = Json.mapper().createObjectNode();
        change.putObject("spec").put("replicas", 0);
        for (JsonNode deployment : cluster.list(ApiResource.DEPLOYMENTS, namespace, selector)) {
            cluster.patch(
                    ApiResource.DEPLOYMENTS,
                    namespace,
                    deployment.at("/metadata/name").asText(),
                    change);
        }
        await(() -> cluster.list(ApiResource.PODS, namespace, selector).isEmpty());
    }

    /** Waits until the pod is ready. */
    public void awaitReady() {
        await(this::isReady);
    }

    /** Waits until another pod than the named one is ready, as after an upgrade of the chart. */
    void awaitSuccessorOf(String oldPod) {
        await(() -> !podName().equals(oldPod) && isReady());
    }

    private void await(BooleanSupplier ready) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!ready.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new TestbedException(name + " was not ready after " + TIMEOUT.toSeconds() + " s: "
                        + pod().map(pod -> pod.path("status").toString()).orElse("there is no pod"));
            }
            LockSupport.parkNanos(CHECK_INTERVAL_NANOS);
        }
    }

    private boolean isReady() {
        return pod().filter(pod -> pod.at("/status/containerStatuses/0/ready").asBoolean())
                .filter(pod -> !run(pod).equals(ended))
                .isPresent();
    }

    /** Returns an identifier that changes with each start of the container. */
    private static String run(JsonNode pod) {
        return pod.at("/metadata/uid").asText() + "/"
                + pod.at("/status/containerStatuses/0/restartCount").asText();
    }

    @Override
    public void close() {
        // nothing to close: the pod ends with its cluster
    }

    /** Returns the address of the pod; empty if there is none, or its cluster does not answer. */
    Optional<String> address() {
        try {
            return pod().map(pod -> pod.at("/status/podIP").asText()).filter(address -> !address.isEmpty());
        } catch (TestbedException lost) {
            return Optional.empty();
        }
    }
}

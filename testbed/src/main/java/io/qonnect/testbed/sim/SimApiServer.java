package io.qonnect.testbed.sim;

import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.api.ActiveFaults;
import io.qonnect.testbed.sim.api.ApiFault;
import io.qonnect.testbed.sim.api.ApiRequestHandler;
import io.qonnect.testbed.sim.api.AuditLog;
import io.qonnect.testbed.sim.api.WriteOperations;
import io.qonnect.testbed.sim.control.ControllerManager;
import io.qonnect.testbed.sim.http.LoopbackHttpServer;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.Store;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A simulated cluster in this JVM: its API on a loopback port, and its controllers. Thread-safe. */
public final class SimApiServer implements AutoCloseable {
    private final int port;
    private final SSLContext tls;
    private final Store store = new Store();
    private final ActiveFaults activeFaults = new ActiveFaults();
    private final ControllerManager controllers;
    private final ApiRequestHandler api;
    private @Nullable LoopbackHttpServer listener;
    private boolean paused;

    /**
     * Creates a cluster without starting it.
     *
     * @param tokens bearer tokens of its administrators
     * @param threads threads for the controllers; shared with other clusters
     * @param audit audit log; null = none
     */
    public SimApiServer(
            int port,
            SSLContext tls,
            Set<String> tokens,
            PodBehaviour pods,
            ScheduledExecutorService threads,
            @Nullable AuditLog audit) {
        this.port = port;
        this.tls = tls;
        KindRegistry kinds = new KindRegistry();
        WriteOperations writes = new WriteOperations(store, Clock.systemUTC());
        this.controllers = new ControllerManager(writes, kinds, threads, pods);
        this.api = new ApiRequestHandler(kinds, writes, tokens, activeFaults, audit);
        controllers.createInitialObjects();
    }

    /** Starts the API and the controllers; does nothing if they already run. */
    public synchronized void start() {
        if (listener == null) {
            api.compact(); // like a real API server, this server has no change history after a restart
            controllers.start();
            listener = LoopbackHttpServer.start(port, tls, api);
        }
    }

    /** Stops everything at once: connections are reset and controllers stop. Stored objects are kept. */
    public synchronized void kill() {
        LoopbackHttpServer running = listener;
        if (running != null) {
            running.close();
            controllers.stop();
            listener = null;
        }
    }

    public synchronized boolean alive() {
        return listener != null;
    }

    /** Replaces the active faults. A pause stays in effect. */
    public synchronized void setFaults(List<ApiFault> present) {
        boolean stale = present.stream().anyMatch(t -> t.kind() == ApiFault.Kind.STALE);
        boolean was = activeFaults.present().stream().anyMatch(t -> t.kind() == ApiFault.Kind.STALE);
        if (stale != was) {
            store.freezeLists(stale);
        }
        List<ApiFault> all = new ArrayList<>(present);
        if (paused) {
            all.add(ApiFault.of(ApiFault.Kind.SILENCE));
        }
        activeFaults.set(all);
    }

    /** Pauses the API, or resumes it and answers the requests that have waited. */
    public synchronized void pause(boolean silent) {
        List<ApiFault> others = activeFaults.present().stream()
                .filter(t -> !paused || t.kind() != ApiFault.Kind.SILENCE)
                .toList();
        paused = silent;
        setFaults(others);
    }

    /** Resets every connection once. */
    public synchronized void dropConnections() {
        LoopbackHttpServer running = listener;
        if (running != null) {
            running.dropAll();
        }
    }

    /**
     * Discards the change history, so that watches from older resource versions and unfinished paged lists are refused
     * with 410.
     */
    public void compact() {
        api.compact();
    }

    /** Changes how kubelets handle pods from now on. */
    public void pods(PodBehaviour behaviour) {
        controllers.setPodBehaviour(behaviour);
    }

    @Override
    public void close() {
        kill();
    }
}

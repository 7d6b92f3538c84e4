package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Simulates one cluster's workloads that must never run in two clusters ({@code fencing: Strict}). The agent starts
 * them, and the watchdog stops them when the agent is silent; see {@link SimWatchdogFence}.
 *
 * <p>Both use optimistic locking. An update may reach the API server late, and is refused if the resource version has
 * changed by then.
 */
public final class SimExclusiveWorkloads {
    private static final String PREPARED = "prepared";
    private static final int MAX_DOUBLINGS = 6;

    /**
     * A workload as the API server stores it.
     *
     * @param stamp epoch and sequence number of the command that last wrote the workload
     * @param runs whether the workload has replicas
     * @param mark left by the watchdog when it stops the workload; names the stopped command and the agent's outage
     * @param version the resource version
     */
    private record Workload(Stamp stamp, boolean runs, String mark, int version) {
        boolean isFenced() {
            return mark.startsWith(stamp.text() + " ");
        }
    }

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final ClusterContext cluster;
    private final SimWatchdogFence fence;
    private final SimWorkloadController controller;
    private final BiPredicate<Integer, Command> isNewest;
    private final Consumer<ComponentKey> stoppedByWatchdog;
    private final Map<ComponentKey, Workload> workloads = new TreeMap<>();

    /**
     * For each component, the {@link Stamp} of a start command that the agent refused as outdated. The component may
     * have been started in another cluster since that command was sent.
     */
    private final Map<ComponentKey, Stamp> refused = new TreeMap<>();

    private int versions;
    private long lastLateWrite;

    SimExclusiveWorkloads(
            SimEnvironment world,
            ClusterContext cluster,
            SimWorkloadController controller,
            BiPredicate<Integer, Command> isNewest,
            Consumer<ComponentKey> stoppedByWatchdog) {
        this.world = world;
        this.controller = controller;
        this.isNewest = isNewest;
        this.stoppedByWatchdog = stoppedByWatchdog;
        this.engine = world.engine;
        this.cluster = cluster;
        this.fence = new SimWatchdogFence(engine, cluster.name(), this::stop);
    }

    SimWatchdogFence fence() {
        return fence;
    }

    /** Returns the time at which the last of the delayed writes arrives. */
    public long lastLateWrite() {
        return lastLateWrite;
    }

    void agentStarts(String incarnation) {
        refused.clear();
        fence.agent(incarnation);
    }

    /**
     * Whether the agent refuses to execute the command, because the command is older than the last reconnection of the
     * cluster.
     */
    boolean isRefused(Command command) {
        return command.stamp().equals(refused.get(command.component()));
    }

    /**
     * Starts or updates a component's workload, unless the command is outdated. Waits until Kafka has recently
     * acknowledged a heartbeat, so that a cluster that is cut off starts nothing.
     *
     * @param processNumber identifies the agent process that read the command; retries end when the agent restarts
     */
    void run(int processNumber, Command command) {
        run(processNumber, command, 0);
    }

    private void run(int processNumber, Command command, int tries) {
        ComponentKey key = command.component();
        if (!isNewest.test(processNumber, command)) {
            return;
        }
        if (!fence.hasAckedHeartbeat()) {
            retry(processNumber, command, tries);
            return;
        }
        Workload live = workloads.get(key);
        boolean isRunning = live != null && !live.isFenced();
        boolean newer = live == null || command.stamp().isAbove(live.stamp());
        if (!isRunning && !(newer && fence.isAnswered(command.lastReport()))) {
            world.count("exclusive not started by an old command");
            refused.put(key, command.stamp());
            cluster.reportComponent(key);
            return;
        }
        refused.remove(key);
        if (live == null) {
            prepare(processNumber, command, tries);
        } else if (live.runs() && live.stamp().equals(command.stamp())) {
            cluster.reportComponent(key);
        } else {
            start(processNumber, command, live.version(), tries);
        }
    }

    private void retry(int processNumber, Command command, int tries) {
        long pause = (50L << Math.min(tries, MAX_DOUBLINGS)) * DiscreteEventEngine.MS;
        engine.after(pause, cluster.name() + " tries again", () -> run(processNumber, command, tries + 1));
    }

    /** Creates the workload with zero replicas first, so that the watchdog knows the workload before any pod runs. */
    private void prepare(int processNumber, Command command, int tries) {
        write("prepares", () -> {
            if (workloads.containsKey(command.component()) || !isNewest.test(processNumber, command)) {
                retry(processNumber, command, tries);
                return;
            }
            int version = ++versions;
            workloads.put(command.component(), new Workload(command.stamp(), false, PREPARED, version));
            engine.after(engine.span(cluster.name(), 1, 10), cluster.name() + " prepared", () -> {
                if (fence.hasAckedHeartbeat()) {
                    start(processNumber, command, version, tries);
                } else {
                    retry(processNumber, command, tries);
                }
            });
        });
    }

    private void start(int processNumber, Command command, int version, int tries) {
        write("starts", () -> {
            Workload live = workloads.get(command.component());
            if (live == null || live.version() != version) {
                world.count("late write refused");
                retry(processNumber, command, tries);
                return;
            }
            workloads.put(command.component(), new Workload(command.stamp(), true, live.mark(), ++versions));
            controller.apply(command);
        });
    }

    /**
     * Runs {@code body} after a random delay, to simulate an agent's request on its way to the API server. The request
     * arrives even if the agent has restarted meanwhile.
     */
    private void write(String what, Runnable body) {
        long delay = engine.span(cluster.name(), 1, 10);
        if (world.injects(cluster.name(), Fault.WriteLate)) {
            delay += engine.span(cluster.name(), 500, 20_000);
            lastLateWrite = Math.max(lastLateWrite, engine.now() + delay);
        }
        engine.after(delay, cluster.name() + " " + what, body);
    }

    /** Deletes a workload on behalf of the agent. */
    void delete(ComponentKey key) {
        workloads.remove(key);
        refused.remove(key);
    }

    /**
     * Scales all workloads to zero on behalf of the watchdog.
     *
     * @param silence identifies the agent's current outage; workloads already stopped for this outage are skipped
     */
    private void stop(String silence) {
        workloads.forEach((key, seen) -> {
            String mark = seen.stamp().text() + " " + silence;
            if (seen.runs() || !seen.mark().equals(mark)) {
                engine.after(engine.span(cluster.name(), 1, 20), cluster.name() + " watchdog stops", () -> {
                    Workload live = workloads.get(key);
                    if (live != null && live.version() == seen.version()) {
                        workloads.put(key, new Workload(live.stamp(), false, mark, ++versions));
                        if (live.runs()) {
                            world.count("stopped by a watchdog");
                            stoppedByWatchdog.accept(key);
                        }
                    }
                });
            }
        });
    }
}

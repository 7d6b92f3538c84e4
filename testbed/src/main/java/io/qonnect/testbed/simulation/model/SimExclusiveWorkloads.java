package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.SimulatedFederation;
import io.qonnect.testbed.simulation.faults.Fault;
import java.util.Map;
import java.util.TreeMap;

/**
 * The workloads of exclusive components (which must never run in two clusters) in one member cluster, and the writes
 * that the agent and the watchdog make to those workloads. Agent and watchdog are models around the production classes
 * in {@link SimWatchdogFence}. Each write names the resource version that was read. A write may arrive late, and is refused if
 * another write came first.
 */
public final class SimExclusiveWorkloads {
    private static final String PREPARED = "prepared";
    private static final int MAX_DOUBLINGS = 6;

    /**
     * A workload as the API server stores it.
     *
     * @param stamp decision stamp of the command that last wrote the workload
     * @param runs whether the workload has replicas
     * @param mark marker that the watchdog left when it last stopped the workload; contains the workload's stamp at
     *     that stop and an id of the agent's period of silence
     */
    private record Workload(Stamp stamp, boolean runs, String mark, int version) {
        boolean isFenced() {
            return mark.startsWith(stamp.text() + " ");
        }
    }

    private final SimulatedFederation world;
    private final DiscreteEventEngine engine;
    private final SimMember cluster;
    private final SimWatchdogFence fence;
    private final Map<ComponentKey, Workload> workloads = new TreeMap<>();

    /**
     * For each component, the decision stamp of the command that the agent refused as too old to start an exclusive
     * workload.
     */
    private final Map<ComponentKey, Stamp> refused = new TreeMap<>();

    private int versions;
    private long lastLateWrite;

    SimExclusiveWorkloads(SimulatedFederation world, SimMember cluster) {
        this.world = world;
        this.engine = world.engine;
        this.cluster = cluster;
        this.fence = new SimWatchdogFence(engine, cluster.name, this::stop);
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

    /** Runs the newest command of a component. */
    void run(int processNumber, Command command) {
        run(processNumber, command, 0);
    }

    private void run(int processNumber, Command command, int tries) {
        ComponentKey key = command.component();
        if (!cluster.isNewest(processNumber, command)) {
            return;
        }
        if (!fence.hasAckedHeartbeat()) {
            retry(processNumber, command, tries);
            return;
        }
        Workload live = workloads.get(key);
        boolean isRunning = live != null && !live.isFenced();
        boolean newer = live == null || command.stamp().isAbove(live.stamp());
        if (!isRunning && !(newer && fence.isAnswered(command.heard()))) {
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
        engine.after(pause, cluster.name + " tries again", () -> run(processNumber, command, tries + 1));
    }

    /** Creates the workload with zero replicas first, so that the watchdog knows the workload before any pod runs. */
    private void prepare(int processNumber, Command command, int tries) {
        write("prepares", () -> {
            if (workloads.containsKey(command.component()) || !cluster.isNewest(processNumber, command)) {
                retry(processNumber, command, tries);
                return;
            }
            int version = ++versions;
            workloads.put(command.component(), new Workload(command.stamp(), false, PREPARED, version));
            engine.after(engine.span(cluster.name, 1, 10), cluster.name + " prepared", () -> {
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
            cluster.objects.apply(command);
        });
    }

    /** Delivers a write of the agent, even if the agent has been replaced since. */
    private void write(String what, Runnable body) {
        long delay = engine.span(cluster.name, 1, 10);
        if (world.injects(cluster.name, Fault.WriteLate)) {
            delay += engine.span(cluster.name, 500, 20_000);
            lastLateWrite = Math.max(lastLateWrite, engine.now() + delay);
        }
        engine.after(delay, cluster.name + " " + what, body);
    }

    /** Deletes a workload on behalf of the agent. */
    void delete(ComponentKey key) {
        workloads.remove(key);
        refused.remove(key);
    }

    /** Stops all workloads that the watchdog has not yet stopped during the agent's current period of silence. */
    private void stop(String silence) {
        workloads.forEach((key, seen) -> {
            String mark = seen.stamp().text() + " " + silence;
            if (seen.runs() || !seen.mark().equals(mark)) {
                engine.after(engine.span(cluster.name, 1, 20), cluster.name + " watchdog stops", () -> {
                    Workload live = workloads.get(key);
                    if (live != null && live.version() == seen.version()) {
                        workloads.put(key, new Workload(live.stamp(), false, mark, ++versions));
                        if (live.runs()) {
                            world.count("stopped by a watchdog");
                            cluster.stoppedByWatchdog(key);
                        }
                    }
                });
            }
        });
    }
}

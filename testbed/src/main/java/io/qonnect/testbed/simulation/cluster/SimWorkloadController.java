package io.qonnect.testbed.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.cluster.SimWorkloads.WorkloadState;
import io.qonnect.testbed.simulation.model.BrokenCluster;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.users.RenameVersionEditor;
import io.qonnect.testbed.simulation.users.SpreadVersionFactory;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Rolls out, crashes and ends the workloads of one member cluster, as its controllers and kubelets would. It keeps running
 * when the network or the agent is down. Roll-outs keep the old pods until the new ones are available.
 */
final class SimWorkloadController {
    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final ClusterContext cluster;
    private final String name;
    private final SimWorkloads workloads;
    private final SimObjectInventory inventory;
    private final SimPods pods;
    private final SimJobs jobs;
    private final SimCopyDetails details;
    private final SimReportDisturbances disturbances;
    private final Runnable nodeChanged;

    SimWorkloadController(
            SimEnvironment world,
            ClusterContext cluster,
            SimWorkloads workloads,
            SimObjectInventory inventory,
            SimPods pods,
            SimJobs jobs,
            SimCopyDetails details,
            SimReportDisturbances disturbances,
            Runnable nodeChanged) {
        this.world = world;
        this.workloads = workloads;
        this.inventory = inventory;
        this.pods = pods;
        this.jobs = jobs;
        this.details = details;
        this.disturbances = disturbances;
        this.nodeChanged = nodeChanged;
        this.engine = world.engine;
        this.cluster = cluster;
        this.name = cluster.name();
    }

    /** Applies the objects of a command. Starts a roll-out if the workload is new, has changed or had failed. */
    void apply(Command command) {
        ComponentKey key = command.component();
        WorkloadState old = workloads.running.get(key);
        boolean inherits = inventory.run(command);
        jobs.apply(command);
        details.apply(command);
        if (old != null && !old.stopping && rolledOut(old.command).equals(rolledOut(command)) && !old.failed) {
            old.everAvailable |= inherits;
            old.command = command;
            old.clean = old.available ? command.stamp() : old.clean;
            cluster.reportComponent(key);
            if (!old.available) {
                roll(key, command);
            }
            return;
        }
        workloads.countChange();
        WorkloadState now = old == null || old.stopping ? new WorkloadState(command) : old;
        if (now != old && cluster.users().isExclusive(key.application())) {
            cluster.observer().exclusiveStarted(key, name);
        }
        now.command = command;
        now.available = false;
        now.failed = false;
        now.everAvailable |= inherits;
        pods.rollOut(command);
        now.pulls = false;
        now.scheduled &= now.bound.equals(workloads.request(now));
        workloads.running.put(key, now);
        cluster.reportComponent(key);
        engine.after(engine.span(name, 5, 40), name + " schedules", () -> {
            if (workloads.running.get(key) == now) {
                schedule(key, now);
            }
        });
        roll(key, command);
    }

    /**
     * Returns the objects of a command that cause a roll-out when they change. These are all objects except CronJobs.
     */
    private static List<JsonNode> rolledOut(Command command) {
        return command.objects().stream()
                .filter(object -> !object.path("kind").asText().equals("CronJob"))
                .toList();
    }

    /** Binds the new pods to the node in place of the old pods, if there is room. */
    private boolean schedule(ComponentKey key, WorkloadState one) {
        if (!one.scheduled) {
            Resources request = workloads.request(one);
            one.waits = !workloads.hasRoom(key, request);
            if (one.waits) {
                world.count("pods found no room");
                return false;
            }
            one.bound = request;
            one.scheduled = true;
            cluster.reportComponent(key);
            nodeChanged.run();
        }
        return true;
    }

    /** Schedules waiting pods after other pods have freed their resources. */
    private void scheduleWaiting() {
        workloads.running.forEach((key, one) -> {
            if (one.waits && !one.stopping && schedule(key, one)) {
                roll(key, one.command);
            }
        });
    }

    private void roll(ComponentKey key, Command command) {
        BrokenCluster.FailureMode way = world.isBroken(key, name)
                ? Objects.requireNonNull(world.brokenCluster).way()
                : null;
        if (way != null) {
            world.count("does not work there");
            world.count("does not work there: " + way);
        }
        boolean fails = way == BrokenCluster.FailureMode.Fails
                || SpreadVersionFactory.fails(command.objects())
                || (world.faults()
                        && new SplittableRandom((name + key + command.generation()).hashCode()).nextDouble()
                                < world.options.rate(Fault.RolloutFails));
        if (way == BrokenCluster.FailureMode.NeverReady
                || RenameVersionEditor.isStuck(command)
                || SpreadVersionFactory.hangs(command.objects())) {
            return;
        }
        engine.after(pull(key, command) + engine.span(name, 20, 400), name + " rolls out", () -> {
            WorkloadState now = workloads.running.get(key);
            if (now != null && !now.stopping && now.command.stamp().equals(command.stamp()) && schedule(key, now)) {
                now.pulls = false;
                now.available = !fails;
                now.failed = fails;
                now.clean = fails ? null : command.stamp();
                now.everAvailable |= now.available;
                now.downSince = -1;
                if (now.available) {
                    inventory.available(command);
                    pods.available(command, () -> prune(key));
                    prune(key);
                    jobs.start(key);
                    disturbances.becameAvailable(key);
                }
                cluster.reportComponent(key);
                if (now.available && way != null) {
                    long lifetime = way == BrokenCluster.FailureMode.CrashesSoon
                            ? engine.span(name + " crashes", 10, 300)
                            : engine.span(name + " crashes", 1_500, 4_000);
                    engine.after(lifetime, name + " crashes", () -> crash(key, now, command, true));
                } else if (now.available && world.injects(name + " crashes", Fault.PodsCrash)) {
                    long soon = engine.span(name + " crashes", 10, 3_000);
                    engine.after(soon, name + " crashes", () -> {
                        if (world.faults()) {
                            crash(key, now, command, engine.chance(name + " crashes", 0.5));
                        }
                    });
                }
            }
        });
    }

    private void prune(ComponentKey key) {
        WorkloadState now = workloads.running.get(key);
        if (now != null && !now.stopping && cluster.users().renames(key.application())) {
            inventory.prune(now.command);
        }
    }

    /** Returns the duration of the image pull; mostly 0, because the image is already there. */
    private long pull(ComponentKey key, Command command) {
        WorkloadState now = workloads.running.get(key);
        if (now == null || !world.injects(name + " pulls", Fault.PullSlow)) {
            return 0;
        }
        engine.after(engine.span(name + " pulls", 50, 200), name + " pulls", () -> {
            if (workloads.running.get(key) == now && !now.stopping && !now.available && isAt(now, command)) {
                now.pulls = true;
                cluster.reportComponent(key);
            }
        });
        return engine.span(name + " pulls", 1_000, 8_000);
    }

    /**
     * Crashes the pods of a component.
     *
     * @param forGood whether the pods crash again after each restart, which counts as a failure after a while
     */
    private void crash(ComponentKey key, WorkloadState one, Command command, boolean forGood) {
        if (workloads.running.get(key) != one
                || one.stopping
                || !one.available
                || !isAt(one, command)
                || jobs.isAlone(key)) {
            return;
        }
        one.available = false;
        one.clean = null;
        one.downSince = engine.now();
        cluster.reportComponent(key);
        engine.after(engine.span(name + " crashes", 100, forGood ? 2_000 : 5_000), name + " starts again", () -> {
            if (workloads.running.get(key) == one && !one.stopping && !one.available && isAt(one, command)) {
                one.available = !forGood;
                one.failed = forGood;
                one.clean = forGood ? null : command.stamp();
                one.downSince = forGood ? one.downSince : -1;
                prune(key);
                cluster.reportComponent(key);
            }
        });
    }

    private static boolean isAt(WorkloadState one, Command command) {
        return one.command.stamp().equals(command.stamp());
    }

    /** Deletes the objects of a component. */
    void delete(Command command) {
        ComponentKey key = command.component();
        WorkloadState now = workloads.running.get(key);
        inventory.stop(command);
        jobs.delete(key);
        details.delete(key);
        if (now == null) {
            cluster.reportComponent(key);
            return;
        }
        workloads.countChange();
        cluster.observer().workloadDeleted(name, command, now.everAvailable && !now.stopping);
        now.command = command;
        end(key);
    }

    /** Stops the pods of a component within their grace period. */
    void end(ComponentKey key) {
        WorkloadState now = workloads.running.get(key);
        if (now == null || now.stopping) {
            return;
        }
        now.stopping = true;
        now.available = false;
        boolean exclusive = cluster.users().isExclusive(key.application());
        engine.after(
                engine.span(name, 10, exclusive ? 1_000 * SimManifests.GRACE_SECONDS : 200), name + " is gone", () -> {
                    if (exclusive) {
                        cluster.observer().exclusiveGone(key, name);
                    }
                    if (workloads.running.get(key) == now) {
                        workloads.running.remove(key);

                        cluster.reportComponent(key);
                        nodeChanged.run();
                        scheduleWaiting();
                    }
                });
    }
}

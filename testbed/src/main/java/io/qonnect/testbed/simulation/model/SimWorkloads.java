package io.qonnect.testbed.simulation.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.SimulatedFederation;
import io.qonnect.testbed.simulation.faults.BrokenCluster;
import io.qonnect.testbed.simulation.faults.Fault;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workloads of one member cluster: a model of its API server, controllers and kubelets. The model keeps running
 * when the network or the agent is down. Roll-outs keep the old pods until the new ones are available.
 */
public final class SimWorkloads {
    private final SimulatedFederation world;
    private final DiscreteEventEngine engine;
    private final SimMemberCluster cluster;
    private final String name;

    /** Running workloads by component. */
    public final Map<ComponentKey, WorkloadState> running = new TreeMap<>();

    /** Number of created, changed and deleted workloads. */
    private long changes;

    /** State of the workload of one component. */
    static final class WorkloadState {
        Command command;
        boolean available;
        boolean everAvailable;
        boolean failed;

        /** Whether a slow image pull is under way. */
        boolean pulls;

        boolean scheduled;

        /** Requests of the pods that are bound to the node. */
        Resources bound = Resources.ZERO;

        /** Whether the pods wait for room on the node. */
        boolean waits;

        boolean stopping;

        /** When the pods crashed; -1 = they have not. */
        long downSince = -1;

        /**
         * The {@link Stamp} of the command that the healthy pods run; null before any pods are available, and after a
         * crash or a failed roll-out.
         */
        @Nullable
        Stamp clean;

        WorkloadState(Command command) {
            this.command = command;
        }
    }

    SimWorkloads(SimulatedFederation world, SimMemberCluster cluster) {
        this.world = world;
        this.engine = world.engine;
        this.cluster = cluster;
        this.name = cluster.name;
    }

    public long changes() {
        return changes;
    }

    /** Applies the objects of a command. Starts a roll-out if the workload is new, has changed or had failed. */
    void apply(Command command) {
        ComponentKey key = command.component();
        WorkloadState old = running.get(key);
        boolean inherits = cluster.inventory.run(command);
        cluster.jobs.apply(command);
        cluster.details.apply(command);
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
        changes++;
        WorkloadState now = old == null || old.stopping ? new WorkloadState(command) : old;
        if (now != old && world.users.isExclusive(key.application())) {
            world.checker.exclusives.start(key, name);
        }
        now.command = command;
        now.available = false;
        now.failed = false;
        now.everAvailable |= inherits;
        cluster.pods.rollOut(command);
        now.pulls = false;
        now.scheduled &= now.bound.equals(request(now));
        running.put(key, now);
        cluster.reportComponent(key);
        engine.after(engine.span(name, 5, 40), name + " schedules", () -> {
            if (running.get(key) == now) {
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

    private Resources request(WorkloadState one) {
        return world.users.request(one.command.component(), one.command.generation());
    }

    /** Binds the new pods to the node in place of the old pods, if there is room. */
    private boolean schedule(ComponentKey key, WorkloadState one) {
        if (!one.scheduled) {
            Resources request = request(one);
            one.waits = !cluster.hasRoom(key, request);
            if (one.waits) {
                world.count("pods found no room");
                return false;
            }
            one.bound = request;
            one.scheduled = true;
            cluster.reportComponent(key);
            cluster.reportNode();
        }
        return true;
    }

    /** Schedules waiting pods after other pods have freed their resources. */
    private void scheduleWaiting() {
        running.forEach((key, one) -> {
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
            WorkloadState now = running.get(key);
            if (now != null && !now.stopping && now.command.stamp().equals(command.stamp()) && schedule(key, now)) {
                now.pulls = false;
                now.available = !fails;
                now.failed = fails;
                now.clean = fails ? null : command.stamp();
                now.everAvailable |= now.available;
                now.downSince = -1;
                if (now.available) {
                    cluster.inventory.available(command);
                    cluster.pods.available(command, () -> prune(key));
                    prune(key);
                    cluster.jobs.start(key);
                    cluster.disturbances.becameAvailable(key);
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
        WorkloadState now = running.get(key);
        if (now != null && !now.stopping && world.users.renames(key.application())) {
            cluster.inventory.prune(now.command);
        }
    }

    /** Returns the duration of the image pull; mostly 0, because the image is already there. */
    private long pull(ComponentKey key, Command command) {
        WorkloadState now = running.get(key);
        if (now == null || !world.injects(name + " pulls", Fault.PullSlow)) {
            return 0;
        }
        engine.after(engine.span(name + " pulls", 50, 200), name + " pulls", () -> {
            if (running.get(key) == now && !now.stopping && !now.available && isAt(now, command)) {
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
        if (running.get(key) != one
                || one.stopping
                || !one.available
                || !isAt(one, command)
                || cluster.jobs.isAlone(key)) {
            return;
        }
        one.available = false;
        one.clean = null;
        one.downSince = engine.now();
        cluster.reportComponent(key);
        engine.after(engine.span(name + " crashes", 100, forGood ? 2_000 : 5_000), name + " starts again", () -> {
            if (running.get(key) == one && !one.stopping && !one.available && isAt(one, command)) {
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

    /** Returns when the pods of a component crashed; -1 = they have not. */
    long downSince(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now == null || now.stopping ? -1 : now.downSince;
    }

    /** Deletes the objects of a component. */
    void delete(Command command) {
        ComponentKey key = command.component();
        WorkloadState now = running.get(key);
        cluster.inventory.stop(command);
        cluster.jobs.delete(key);
        cluster.details.delete(key);
        if (now == null) {
            cluster.reportComponent(key);
            return;
        }
        changes++;
        world.checker.checkDeletion(name, command, now.everAvailable && !now.stopping);
        now.command = command;
        end(key);
    }

    /** Stops the pods of a component within their grace period. */
    void end(ComponentKey key) {
        WorkloadState now = running.get(key);
        if (now == null || now.stopping) {
            return;
        }
        now.stopping = true;
        now.available = false;
        boolean exclusive = world.users.isExclusive(key.application());
        engine.after(engine.span(name, 10, exclusive ? 1_000 * SimUsers.GRACE_SECONDS : 200), name + " is gone", () -> {
            if (exclusive) {
                world.checker.exclusives.gone(key, name);
            }
            if (running.get(key) == now) {
                running.remove(key);

                cluster.reportComponent(key);
                cluster.reportNode();
                scheduleWaiting();
            }
        });
    }

    /**
     * Returns the condition that the agent reports for a component's newest command. Pods that an older command started
     * are ignored.
     */
    CopyCondition condition(Command newest) {
        WorkloadState now = running.get(newest.component());
        if (now == null) {
            return newest.action() == Command.Action.Stop ? CopyCondition.Gone : CopyCondition.Progressing;
        }
        boolean current = now.command.stamp().equals(newest.stamp());
        return now.available && current
                ? CopyCondition.Available
                : now.failed && current ? CopyCondition.Failed : CopyCondition.Progressing;
    }

    /** Whether a slow image pull of the component is under way. */
    boolean pulls(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null && now.pulls;
    }

    boolean isScheduled(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null && now.scheduled;
    }

    /** Returns the requests of all pods that are bound to the node. */
    Resources bound() {
        return running.values().stream().map(r -> r.bound).reduce(Resources.ZERO, Resources::plus);
    }

    /** Returns the requests of all bound pods except those of one component. */
    Resources boundWithout(ComponentKey key) {
        WorkloadState own = running.get(key);
        return own == null ? bound() : bound().minus(own.bound);
    }

    /**
     * Returns the total requests of all pods that wait for room. Waiting pods have priority, so this amount is not
     * available to later pods.
     */
    Resources waitingRequests() {
        return running.values().stream()
                .filter(one -> one.waits && !one.stopping)
                .map(this::request)
                .reduce(Resources.ZERO, Resources::plus);
    }

    /** Whether a component's pods have crashed, have failed to roll out, or have an image that works nowhere. */
    public boolean isBroken(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null
                && !now.available
                && (now.failed || now.downSince >= 0 || SpreadVersionFactory.isBad(now.command.objects()));
    }

    /** Returns the {@link Stamp} of the command that a component's healthy pods run; null if there are no such pods. */
    public @Nullable Stamp healthyPodsStamp(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now == null || now.stopping ? null : now.clean;
    }

    /** Whether the component has been available in this cluster and is not being stopped. Crashes are ignored. */
    boolean serves(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null && !now.stopping && now.everAvailable;
    }

    /** Returns the value of an environment variable in the newest command that a component's workload got. */
    public Optional<String> environment(ComponentKey key, String variable) {
        return Stream.ofNullable(running.get(key))
                .flatMap(one -> one.command.objects().stream())
                .flatMap(object ->
                        object.at("/spec/template/spec/containers/0/env").valueStream())
                .filter(entry -> entry.path("name").asText().equals(variable))
                .map(entry -> entry.path("value").asText())
                .findFirst();
    }
}

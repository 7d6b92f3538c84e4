package io.qonnect.testbed.simulation.model;

import io.qonnect.agent.link.RunnerUpSwitch;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.SimulatedFederation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the production {@link RunnerUpSwitch} of one agent process, and answers its probes. A cluster that is cut off in both
 * directions answers no probe. The probing cluster needs no connection to Kafka.
 */
final class SimCallSwitch {
    private static final long TICK = 1_000 * DiscreteEventEngine.MS;
    /** For how many ticks calls may go to a cluster that does not answer, although their other cluster does. */
    private static final int MAX_TICKS = 4;

    private final SimulatedFederation world;
    private final SimMemberCluster cluster;
    private final Consumer<Links> apply;
    private final RunnerUpSwitch core;
    private final Map<AppKey, Links> planned = new TreeMap<>();
    private final Map<AppKey, Links> inUse = new TreeMap<>();
    private Map<String, Integer> failingTicks = Map.of();
    private boolean ticking;
    private boolean ended;

    /** Creates the switch of a new agent, which passes the links that are to be applied to {@code apply}. */
    SimCallSwitch(SimulatedFederation world, SimMemberCluster cluster, Consumer<Links> apply) {
        this.world = world;
        this.cluster = cluster;
        this.apply = apply;
        this.core = new RunnerUpSwitch(cluster.name, (app, runnerUp, used) -> {
            world.count(used ? "calls switched" : "calls switched back");
            world.engine.trace(() -> cluster.name + " calls " + runnerUp.service() + " of " + app + " in "
                    + (used ? runnerUp.clusters() : runnerUp.insteadOf()));
        });
    }

    void end() {
        ended = true;
    }

    void accept(Links links) {
        Links last = planned.get(links.application());
        boolean stale = last != null
                && !links.stamp().equals(Stamp.NONE)
                && links.stamp().isBelow(last.stamp());
        Links wanted = core.accept(links);
        if (!stale) {
            planned.put(links.application(), links);
            inUse.put(links.application(), wanted);
        }
        apply.accept(wanted);
        if (!ticking) {
            scheduleTick();
        }
    }

    private void scheduleTick() {
        ticking = !core.isIdle();
        if (ticking) {
            world.engine.after(TICK, cluster.name + " probes providers", this::tick);
        }
    }

    private void tick() {
        if (ended) {
            return;
        }
        checkCalls();
        for (RunnerUpSwitch.Probe probe : core.tick()) {
            RunnerUpSwitch.LocalService local = probe.local();
            boolean answers = local == null
                    ? world.cluster(probe.cluster()).answersProbes()
                    : cluster.links.hasReadyPod(local.application(), local.name());
            for (Links links :
                    core.record(probe, answers ? RunnerUpSwitch.Outcome.ANSWERED : RunnerUpSwitch.Outcome.MISSED)) {
                inUse.put(links.application(), links);
                apply.accept(links);
            }
        }
        scheduleTick();
    }

    /** Checks that calls do not stay with a remote cluster that is cut off while the agent knows one that answers. */
    private void checkCalls() {
        Map<String, Integer> failing = new TreeMap<>();
        planned.forEach((app, links) -> links.runnersUp().forEach(runnerUp -> {
            List<String> known = Stream.concat(Stream.of(runnerUp.insteadOf()), runnerUp.clusters().stream())
                    .toList();
            for (ServiceRoute route : Objects.requireNonNull(inUse.get(app)).routes()) {
                if (route.service().equals(runnerUp.service())
                        && !route.cluster().equals(cluster.name)
                        && !world.cluster(route.cluster()).answersProbes()) {
                    known.stream()
                            .filter(other -> other.equals(cluster.name)
                                    ? cluster.links.hasReadyPod(app, route.service())
                                    : world.cluster(other).answersProbes())
                            .map(other -> "%s of %s in %s, although %s answers"
                                    .formatted(route.service(), app, route.cluster(), other))
                            .forEach(calls -> failing.put(calls, failingTicks.getOrDefault(calls, 0) + 1));
                }
            }
        }));
        failingTicks = failing;
        failing.forEach((calls, ticks) -> InvariantViolation.unless(
                ticks <= MAX_TICKS, Invariant.Switch, "%s has for %d s called %s", cluster.name, MAX_TICKS, calls));
    }
}

package io.qonnect.testbed.simulation.cluster;

import io.qonnect.agent.link.RunnerUpSwitch;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the production {@link RunnerUpSwitch} of one agent process, and answers its probes. A cluster that is cut off in both
 * directions answers no probe. The probing cluster needs no connection to Kafka.
 */
final class SimCallSwitch {
    private static final long TICK = 1_000 * DiscreteEventEngine.MS;
    /** For how many ticks calls may go to a cluster that does not answer, although their other cluster does. */
    private static final int MAX_TICKS = 4;

    private final SimEnvironment world;
    private final ClusterContext cluster;
    private final Consumer<Links> apply;
    private final RunnerUpSwitch core;
    private final Predicate<String> answersProbes;
    private final BiPredicate<AppKey, String> hasReadyPod;
    private final Map<AppKey, Links> planned = new TreeMap<>();
    private final Map<AppKey, Links> inUse = new TreeMap<>();
    private Map<String, Integer> failingTicks = Map.of();
    private boolean ticking;
    private boolean ended;

    /** Creates the switch of a new agent, which passes the links that are to be applied to {@code apply}. */
    SimCallSwitch(
            SimEnvironment world,
            ClusterContext cluster,
            Consumer<Links> apply,
            Predicate<String> answersProbes,
            BiPredicate<AppKey, String> hasReadyPod) {
        this.world = world;
        this.cluster = cluster;
        this.apply = apply;
        this.answersProbes = answersProbes;
        this.hasReadyPod = hasReadyPod;
        this.core = new RunnerUpSwitch(cluster.name(), (app, runnerUp, used) -> {
            world.count(used ? "calls switched" : "calls switched back");
            world.engine.trace(() -> cluster.name() + " calls " + runnerUp.service() + " of " + app + " in "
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
            world.engine.after(TICK, cluster.name() + " probes providers", this::tick);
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
                    ? answersProbes.test(probe.cluster())
                    : hasReadyPod.test(local.application(), local.name());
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
                        && !route.cluster().equals(cluster.name())
                        && !answersProbes.test(route.cluster())) {
                    known.stream()
                            .filter(other -> other.equals(cluster.name())
                                    ? hasReadyPod.test(app, route.service())
                                    : answersProbes.test(other))
                            .map(other -> "%s of %s in %s, although %s answers"
                                    .formatted(route.service(), app, route.cluster(), other))
                            .forEach(calls -> failing.put(calls, failingTicks.getOrDefault(calls, 0) + 1));
                }
            }
        }));
        failingTicks = failing;
        failing.forEach((calls, ticks) -> InvariantViolation.unless(
                ticks <= MAX_TICKS, Invariant.Switch, "%s has for %d s called %s", cluster.name(), MAX_TICKS, calls));
    }
}

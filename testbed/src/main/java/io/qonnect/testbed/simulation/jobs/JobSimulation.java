package io.qonnect.testbed.simulation.jobs;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.simulation.Dice;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.ScenarioOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Runs pipelines with deadlines on up to three small clusters for six hours. The same seed gives the same run. */
public final class JobSimulation {
    private static final int END_MINUTE = 360;

    /** The minutes for which a late Job may have a lead and room, because reports and a new lead take some ticks. */
    private static final int REACTION = 4;

    private final Dice dice;
    private final JobFederation federation;
    private final List<Pipeline> pipelines = new ArrayList<>();
    private boolean leadLost;
    private boolean streamsLost;

    /** A publisher of one Job, with what it expects. Times are in minutes. */
    private static final class Pipeline {
        final String name;
        final int cores;
        final int takes;
        final int within;
        int asked;
        int lastStart;
        int startable;

        Pipeline(String name, Dice dice) {
            this.name = name;
            cores = dice.between(1, 2);
            takes = dice.between(5, 40);
            within = takes + dice.between(0, 150);
        }
    }

    private JobSimulation(long seed) {
        dice = new Dice(seed);
        federation = new JobFederation(IntStream.range(0, dice.between(1, 3))
                .map(i -> dice.between(2, 4))
                .toArray());
        IntStream.range(0, dice.between(2, 8)).forEach(i -> pipelines.add(new Pipeline("app-" + i, dice)));
    }

    /** Runs a seed to its end or to the first violation. */
    public static ScenarioOutcome run(long seed) {
        JobSimulation simulation = new JobSimulation(seed);
        JobFederation federation = simulation.federation;
        RuntimeException failure = null;
        try {
            federation.clusters.keySet().forEach(simulation::announce);
            IntStream.rangeClosed(1, END_MINUTE).forEach(simulation::step);
        } catch (RuntimeException thrown) {
            failure = thrown;
        }
        return new ScenarioOutcome(seed, 60L * federation.minute(), federation.counts, failure, federation.trace);
    }

    private void step(int minute) {
        federation.runUntil(minute);
        for (Pipeline pipeline : pipelines) {
            check(pipeline);
            if (!streamsLost && dice.chance(0.03)) {
                publish(pipeline);
            }
        }
        if (dice.chance(leadLost ? 0.15 : 0.01)) {
            leadLost = !leadLost;
            federation.event(leadLost ? "lead lost" : "lead elected", "a fault");
            if (leadLost) {
                federation.plane.loseLead();
            } else {
                federation.plane.replaceLead(minute + 1L);
            }
        }
        if (dice.chance(streamsLost ? 0.015 : 0.008)) {
            streamsLost = !streamsLost;
            federation.event(streamsLost ? "Streams lost" : "Streams restarted", "a fault");
            if (streamsLost) {
                federation.plane.loseStreams();
            } else {
                federation.plane.restartStreams();
            }
        }
        if (!streamsLost && dice.chance(0.03)) {
            announce(dice.oneOf(List.copyOf(federation.clusters.keySet())));
        }
    }

    /** Publishes a calendar that may end early, or takes the announced changes back. */
    private void announce(String cluster) {
        if (dice.chance(0.25)) {
            federation.announce(cluster, END_MINUTE, dice.between(20, 500));
        } else {
            federation.announce(
                    cluster,
                    15,
                    IntStream.range(0, dice.between(2, 16))
                            .map(i -> dice.between(20, 500))
                            .toArray());
        }
    }

    /** Asks for a new run after the last one is shown as done. Otherwise repeats the publish while there is time, which must change nothing. */
    private void publish(Pipeline pipeline) {
        boolean done = runs(pipeline) == pipeline.asked
                && Optional.ofNullable(federation.decisions.get(AppKey.parse(pipeline.name)))
                        .map(decision -> decision.choice("job"))
                        .map(ClusterChoice::done)
                        .isPresent();
        if (pipeline.asked == 0 || done) {
            pipeline.asked++;
            pipeline.lastStart = federation.minute() + pipeline.within - pipeline.takes;
        } else if (leadLost || federation.minute() > pipeline.lastStart) {
            return;
        }
        federation.publish(
                pipeline.name, JobFederation.document(pipeline.name, pipeline.cores, pipeline.takes, pipeline.within));
    }

    private long runs(Pipeline pipeline) {
        return federation.runs.stream()
                .filter(run -> run.component().application().name().equals(pipeline.name))
                .count();
    }

    private void check(Pipeline pipeline) {
        long runs = runs(pipeline);
        InvariantViolation.unless(
                runs <= pipeline.asked,
                Invariant.RunsOnce,
                "%s ran %s times for %s requests",
                pipeline.name,
                runs,
                pipeline.asked);
        boolean room = federation.clusters.values().stream()
                .anyMatch(cluster -> cluster.hasRoom(pipeline.cores, federation.plane.now()));
        pipeline.startable = runs < pipeline.asked && room && !leadLost ? pipeline.startable + 1 : 0;
        InvariantViolation.unless(
                federation.minute() < pipeline.lastStart || pipeline.startable <= REACTION,
                Invariant.StartsInTime,
                "%s had to start by minute %s, and has had a lead and room for %s minutes",
                pipeline.name,
                pipeline.lastStart,
                pipeline.startable);
    }
}

package io.qonnect.testbed.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The CronJobs of one member cluster, at most one for each application. Models both Kubernetes' CronJob controller and
 * how the agent resumes and reports CronJobs. An active CronJob starts the newest run that has become due since its
 * last run, even if the start is late.
 */
public final class SimCronJobs {

    /** Time between two scheduled runs. A run is identified by its scheduled time. */
    public static final long PERIOD = 2_000 * DiscreteEventEngine.MS;

    private static final class CronJob {
        final long created;
        final Set<Long> runs = new TreeSet<>();
        boolean forbids;
        boolean suspended;

        /** {@code status.lastScheduleTime}; -1 = none. */
        long lastRun = -1;

        CronJob(long created) {
            this.created = created;
        }

        BatchJobStatus.Schedule report(boolean quiet) {
            return new BatchJobStatus.Schedule(
                    SimManifests.CRON_JOB_NAME,
                    quiet,
                    lastRun < 0 ? null : Instant.EPOCH.plusNanos(lastRun),
                    Instant.EPOCH.plusNanos(created),
                    false);
        }
    }

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final ClusterContext cluster;
    private final Consumer<AppKey> runsChanged;
    private final Map<AppKey, CronJob> cronJobs = new TreeMap<>();

    /** The last state of deleted CronJobs, which exists only in the agent's memory. */
    private final Map<ComponentKey, BatchJobStatus.Schedule> deleted = new TreeMap<>();

    SimCronJobs(SimEnvironment world, ClusterContext cluster, Consumer<AppKey> runsChanged) {
        this.world = world;
        this.runsChanged = runsChanged;
        this.engine = world.engine;
        this.cluster = cluster;
        if (world.hasCronJobs) {
            tick();
        }
    }

    void agentStarts() {
        deleted.clear();
    }

    private void tick() {
        cronJobs.forEach(this::startDueRun);
        engine.after(PERIOD - engine.now() % PERIOD, cluster.name() + " schedules runs", this::tick);
    }

    void apply(AppKey app, JsonNode manifest) {
        CronJob cronJob = cronJobs.computeIfAbsent(app, none -> new CronJob(engine.now()));
        boolean suspended = manifest.at("/spec/suspend").asBoolean();
        if (cronJob.suspended && !suspended) {
            JsonNode annotation = manifest.at("/metadata/annotations").path(CronJobHandover.LAST_RUN);
            long lastRun = annotation.isTextual()
                    ? Duration.between(Instant.EPOCH, Instant.parse(annotation.asText()))
                            .toNanos()
                    : engine.now();
            cronJob.lastRun = Math.max(cronJob.lastRun, lastRun);
            world.count("CronJob handed over");
            cluster.observer().cronJobResumed(app, cluster.name(), due(), cronJob.lastRun);
        }
        cronJob.suspended = suspended;
        cronJob.forbids = manifest.at("/spec/concurrencyPolicy").asText().equals("Forbid");
        engine.trace(() -> cluster.name() + " has the CronJob of " + app + (suspended ? " suspended" : " active"));
        startDueRun(app, cronJob);
    }

    /** Deletes the CronJob of a command's application, together with the CronJob's runs. */
    void delete(Command command) {
        CronJob cronJob =
                Objects.requireNonNull(cronJobs.remove(command.component().application()));
        deleted.put(command.component(), cronJob.report(true));
        cronJob.runs.forEach(run -> cluster.observer().runAborted(cluster.name(), command, run));
    }

    private long due() {
        return engine.now() - engine.now() % PERIOD;
    }

    private void startDueRun(AppKey app, CronJob cronJob) {
        long run = due();
        boolean waits = cronJob.suspended || (cronJob.forbids && !cronJob.runs.isEmpty());
        if (waits || run <= (cronJob.lastRun < 0 ? cronJob.created : cronJob.lastRun)) {
            return;
        }
        engine.trace(() -> cluster.name() + " starts the run " + run / PERIOD + " of " + app);
        cluster.observer().runStarting(app, cluster.name(), run, cronJob.forbids);
        cronJob.lastRun = run;
        cronJob.runs.add(run);
        runsChanged.accept(app);
        engine.after(engine.span(cluster.name() + " runs", 100, 2_500), cluster.name() + " ends a run", () -> {
            if (cronJobs.get(app) == cronJob) {
                cronJob.runs.remove(run);
                startDueRun(app, cronJob);
                runsChanged.accept(app);
            }
        });
    }

    public boolean isActive(AppKey app) {
        return cronJobs.containsKey(app) && !cronJobs.get(app).suspended;
    }

    public boolean hasRun(AppKey app) {
        return cronJobs.containsKey(app) && !cronJobs.get(app).runs.isEmpty();
    }

    /** Returns the CronJob status and active runs that the agent reports for the newest command of a component. */
    BatchJobStatus batchJobStatus(Command newest, boolean holdsCronJob) {
        ComponentKey key = newest.component();
        if (newest.action() != Command.Action.Run) {
            return new BatchJobStatus(Stream.ofNullable(deleted.get(key)).toList(), List.of());
        }
        CronJob cronJob = cronJobs.get(key.application());
        if (cronJob == null || !holdsCronJob) {
            return BatchJobStatus.NONE;
        }
        return new BatchJobStatus(
                List.of(cronJob.report(cronJob.suspended)),
                cronJob.runs.stream()
                        .map(run -> new BatchJobStatus.Run(
                                SimManifests.CRON_JOB_NAME + "-" + run / PERIOD,
                                SimManifests.CRON_JOB_NAME,
                                null,
                                false))
                        .toList());
    }
}

package io.qonnect.testbed.simulation.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.SimulatedFederation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The CronJobs of one member cluster, at most one for each application. Models both Kubernetes' CronJob controller and
 * how the agent resumes and reports CronJobs. An active CronJob starts the newest run that has become due since its
 * last run, even if the start is late.
 */
public final class SimCronJobs {
    static final String NAME = "bill";
    public static final String ID = "CronJob/" + NAME;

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
                    NAME,
                    quiet,
                    lastRun < 0 ? null : Instant.EPOCH.plusNanos(lastRun),
                    Instant.EPOCH.plusNanos(created));
        }
    }

    private final SimulatedFederation world;
    private final DiscreteEventEngine engine;
    private final SimMemberCluster cluster;
    private final Map<AppKey, CronJob> cronJobs = new TreeMap<>();

    /** The last state of deleted CronJobs, which exists only in the agent's memory. */
    private final Map<ComponentKey, BatchJobStatus.Schedule> deleted = new TreeMap<>();

    SimCronJobs(SimulatedFederation world, SimMemberCluster cluster) {
        this.world = world;
        this.engine = world.engine;
        this.cluster = cluster;
        if (world.hasCronJobs) {
            tick();
        }
    }

    /** Returns the manifest that users publish. */
    static JsonNode manifest(boolean forbids) {
        ObjectNode manifest =
                Json.mapper().createObjectNode().put("apiVersion", "batch/v1").put("kind", "CronJob");
        manifest.putObject("metadata").put("name", NAME);
        manifest.putObject("spec").put("schedule", "* * * * *").put("concurrencyPolicy", forbids ? "Forbid" : "Allow");
        return manifest;
    }

    void agentStarts() {
        deleted.clear();
    }

    private void tick() {
        cronJobs.forEach(this::startDueRun);
        engine.after(PERIOD - engine.now() % PERIOD, cluster.name + " schedules runs", this::tick);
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
            world.checker.cronJobRules.checkResume(app, cluster.name, due(), cronJob.lastRun);
        }
        cronJob.suspended = suspended;
        cronJob.forbids = manifest.at("/spec/concurrencyPolicy").asText().equals("Forbid");
        engine.trace(() -> cluster.name + " has the CronJob of " + app + (suspended ? " suspended" : " active"));
        startDueRun(app, cronJob);
    }

    /** Deletes the CronJob of a command's application, together with the CronJob's runs. */
    void delete(Command command) {
        CronJob cronJob =
                Objects.requireNonNull(cronJobs.remove(command.component().application()));
        deleted.put(command.component(), cronJob.report(true));
        cronJob.runs.forEach(run -> world.checker.cronJobRules.checkAbort(cluster.name, command, run));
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
        engine.trace(() -> cluster.name + " starts the run " + run / PERIOD + " of " + app);
        world.checker.cronJobRules.checkStart(app, cluster.name, run, cronJob.forbids);
        cronJob.lastRun = run;
        cronJob.runs.add(run);
        reportHolder(app);
        engine.after(engine.span(cluster.name + " runs", 100, 2_500), cluster.name + " ends a run", () -> {
            if (cronJobs.get(app) == cronJob) {
                cronJob.runs.remove(run);
                startDueRun(app, cronJob);
                reportHolder(app);
            }
        });
    }

    private void reportHolder(AppKey app) {
        cluster.inventory.holder(app, ID).ifPresent(cluster::reportComponent);
    }

    public boolean isActive(AppKey app) {
        return cronJobs.containsKey(app) && !cronJobs.get(app).suspended;
    }

    public boolean hasRun(AppKey app) {
        return cronJobs.containsKey(app) && !cronJobs.get(app).runs.isEmpty();
    }

    /** Returns the CronJob status and active runs that the agent reports for the newest command of a component. */
    BatchJobStatus batchJobStatus(Command newest) {
        ComponentKey key = newest.component();
        if (newest.action() != Command.Action.Run) {
            return new BatchJobStatus(Stream.ofNullable(deleted.get(key)).toList(), List.of());
        }
        CronJob cronJob = cronJobs.get(key.application());
        if (cronJob == null || !cluster.inventory.has(key, ID)) {
            return BatchJobStatus.NONE;
        }
        return new BatchJobStatus(
                List.of(cronJob.report(cronJob.suspended)),
                cronJob.runs.stream()
                        .map(run -> new BatchJobStatus.Run(NAME + "-" + run / PERIOD, NAME, null, false))
                        .toList());
    }
}

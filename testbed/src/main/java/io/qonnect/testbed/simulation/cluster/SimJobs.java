package io.qonnect.testbed.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The Jobs of one member cluster that no CronJob starts, at most one for each component. A Job runs its parts one after
 * the other. It runs again only if its manifest changes, or if its component is removed and comes back.
 */
public final class SimJobs {

    private static final class Job {
        final String name;
        final String manifest;
        final boolean alone;
        int partsLeft;
        boolean started;

        Job(JsonNode object, boolean alone) {
            this.name = object.at("/metadata/name").asText();
            this.manifest = hash(object);
            this.alone = alone;
            this.partsLeft = object.at("/spec/completions").asInt();
        }
    }

    private final SimEnvironment world;
    private final ClusterContext cluster;
    private final Consumer<ComponentKey> partEnded;
    private final Map<ComponentKey, Job> jobs = new TreeMap<>();

    SimJobs(SimEnvironment world, ClusterContext cluster, Consumer<ComponentKey> partEnded) {
        this.world = world;
        this.cluster = cluster;
        this.partEnded = partEnded;
    }

    private static String hash(JsonNode job) {
        return job.at("/metadata/annotations")
                .path(Command.MANIFEST_HASH_ANNOTATION)
                .asText();
    }

    /** Creates or replaces the Job of a command. A Job beside a workload starts at once, and one without waits for {@link #start}. */
    void apply(Command command) {
        ComponentKey key = command.component();
        JsonNode object = SimManifests.findJob(command.objects()).orElse(null);
        Job old = jobs.get(key);
        if (object == null) {
            jobs.remove(key);
        } else if (old == null || !old.manifest.equals(hash(object))) {
            Job job = new Job(object, command.objects().size() == 1);
            jobs.put(key, job);
            if (!job.alone) {
                start(key);
            }
        }
    }

    /** Starts the first part of a component's Job, unless it has started already. */
    void start(ComponentKey key) {
        Job job = jobs.get(key);
        if (job != null && !job.started) {
            job.started = true;
            world.engine.trace(() -> cluster.name() + " starts the Job of " + key);
            runPart(key, job);
        }
    }

    private void runPart(ComponentKey key, Job job) {
        world.engine.after(
                world.engine.span(cluster.name() + " jobs", 200, 2_000), cluster.name() + " ends a part", () -> {
                    if (jobs.get(key) != job) {
                        return;
                    }
                    if (--job.partsLeft > 0) {
                        runPart(key, job);
                    } else {
                        world.engine.trace(() -> cluster.name() + " completes the Job of " + key);
                        cluster.observer().jobCompleted(key, job.manifest);
                    }
                    partEnded.accept(key);
                    cluster.reportComponent(key);
                });
    }

    void delete(ComponentKey key) {
        jobs.remove(key);
    }

    /** Whether a component has nothing but a Job. */
    boolean isAlone(ComponentKey key) {
        return jobs.containsKey(key) && jobs.get(key).alone;
    }

    /** Adds the run of the component's Job to a report, or says that the component has completed. */
    ComponentReport addTo(ComponentReport report) {
        Job job = jobs.get(report.component());
        if (job == null) {
            return report;
        }
        if (job.partsLeft == 0) {
            return job.alone && report.condition() == CopyCondition.Available ? report.complete() : report;
        }
        List<BatchJobStatus.Run> runs = new ArrayList<>(report.workOrNone().runs());
        runs.add(new BatchJobStatus.Run(
                job.name, null, job.manifest, job.alone && report.condition() == CopyCondition.Failed));
        return report.withWork(new BatchJobStatus(report.workOrNone().schedules(), runs));
    }
}

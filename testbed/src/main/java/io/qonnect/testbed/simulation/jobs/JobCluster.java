package io.qonnect.testbed.simulation.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A cluster with one node, and an agent that runs each Job once for as long as it knows the component. */
final class JobCluster {
    private static final Heartbeat HEARTBEAT = Heartbeat.builder(2000).build();

    final String name;
    private final int cores;
    private final Map<ComponentKey, Copy> commands = new TreeMap<>();
    private final Map<ComponentKey, Run> runs = new TreeMap<>();
    private final Map<String, Object> reported = new HashMap<>();
    private long sequence;

    /** One execution of a component's Job. */
    record Run(ComponentKey component, String cluster, JsonNode job, Resources request, Instant start, Instant end) {}

    JobCluster(String name, int cores) {
        this.name = name;
        this.cores = cores;
    }

    boolean hasRoom(int needed, Instant now) {
        return requested(now).cpuMillis() <= 1000L * (cores - needed);
    }

    private Resources requested(Instant now) {
        return runs.values().stream()
                .filter(run -> run.end.isAfter(now))
                .map(Run::request)
                .reduce(Resources.ZERO, Resources::plus);
    }

    /** Carries a command out, and returns the run that it begins. The Job's {@code activeDeadlineSeconds} say how long that takes. */
    Optional<Run> command(Command command, Copy copy, Instant now) {
        ComponentKey key = command.component();
        commands.put(key, copy);
        if (!copy.state().runs()) {
            runs.remove(key);
            return Optional.empty();
        }
        JsonNode job = command.objects().stream()
                .filter(object -> object.path("kind").asText().equals("Job"))
                .findFirst()
                .orElseThrow();
        Run known = runs.get(key);
        if (known != null && known.job.equals(job)) {
            return Optional.empty();
        }
        Run run = new Run(
                key,
                name,
                job,
                copy.request(),
                now,
                now.plusSeconds(job.at("/spec/activeDeadlineSeconds").asLong()));
        runs.put(key, run);
        return Optional.of(run);
    }

    /** Sends what has changed, and a heartbeat. */
    void report(ModelledControlPlane plane) {
        NodeReport node = NodeReport.builder("node")
                .allocatable(new Resources(1000L * cores, 1L << 36, 1L << 36, 110))
                .requested(requested(plane.now()))
                .build();
        send(plane, Report.NODE_KEY + node.name(), node, body -> Report.of("agent", ++sequence, body));
        commands.forEach((key, copy) -> send(
                plane,
                Report.COMPONENT_KEY + key,
                reportOf(key, copy, plane.now()),
                body -> Report.of("agent", ++sequence, body)));
        plane.report(name, Report.HEARTBEAT_KEY, Report.of("agent", ++sequence, HEARTBEAT));
    }

    private <T> void send(ModelledControlPlane plane, String key, T body, Function<T, Report> report) {
        if (!body.equals(reported.put(key, body))) {
            plane.report(name, key, report.apply(body));
        }
    }

    private ComponentReport reportOf(ComponentKey key, Copy copy, Instant now) {
        Run run = runs.get(key);
        if (run == null) {
            return ComponentReport.builder(key, copy.stamp(), copy.generation(), CopyCondition.Gone)
                    .kept(copy.claims() ? "data" : null)
                    .build();
        }
        boolean works = run.end.isAfter(now);
        String manifest = run.job
                .at("/metadata/annotations")
                .path(Command.MANIFEST_HASH_ANNOTATION)
                .asText();
        return ComponentReport.builder(key, copy.stamp(), copy.generation(), CopyCondition.Available)
                .podsScheduled(true)
                .completed(!works)
                .work(
                        works
                                ? new BatchJobStatus(
                                        List.of(), List.of(new BatchJobStatus.Run("job", null, manifest, false)))
                                : null)
                .build();
    }
}

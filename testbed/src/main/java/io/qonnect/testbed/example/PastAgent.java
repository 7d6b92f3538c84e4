package io.qonnect.testbed.example;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.NodeSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agent of an {@link ExampleCluster} in simulated time. Its pods take some seconds to start and to stop. */
final class PastAgent {
    private static final String INCARNATION = "past-week";
    private static final Heartbeat HEARTBEAT = Heartbeat.builder(2000).build();
    private static final Duration STOP = Duration.ofSeconds(4);

    private final ExampleCluster cluster;
    private final BiConsumer<String, Report> reports;
    private final Map<ComponentKey, Copy> running = new TreeMap<>();
    private final Map<ComponentKey, Task> tasks = new TreeMap<>();
    private final Map<ComponentKey, Duration> runTimes;
    private final Map<ComponentKey, Instant> runEnds = new TreeMap<>();
    private @Nullable Resources reportedLoad;
    private long sequence;

    private record Task(Copy copy, Instant done) {}

    /** Creates an agent that passes each report with its key to {@code reports}. */
    PastAgent(ExampleCluster cluster, Map<ComponentKey, Duration> runTimes, BiConsumer<String, Report> reports) {
        this.runTimes = runTimes;
        this.cluster = cluster;
        this.reports = reports;
    }

    void onCommand(ComponentKey component, Copy copy, Instant now) {
        Duration start = running.containsKey(component) ? Duration.ZERO : Duration.ofSeconds(12 + copy.replicas());
        tasks.put(component, new Task(copy, now.plus(copy.state().runs() ? start : STOP)));
    }

    boolean isBusyWith(ComponentKey component) {
        return tasks.containsKey(component);
    }

    /** Returns when the next command is carried out; empty = none waits. */
    Optional<Instant> nextDone() {
        return tasks.values().stream().map(Task::done).min(Comparator.naturalOrder());
    }

    /** Reports what has changed, and sends a heartbeat. */
    void work(Instant now) {
        for (ComponentKey component : List.copyOf(tasks.keySet())) {
            Task task = Objects.requireNonNull(tasks.get(component));
            if (!task.done().isAfter(now)) {
                tasks.remove(component);
                finish(component, task.copy(), now);
            }
        }
        new TreeMap<>(running).forEach((component, copy) -> {
            if (hasCompleted(component, now)) {
                finish(component, copy, now);
            }
        });
        reportNodes();
        reports.accept(Report.HEARTBEAT_KEY, Report.of(INCARNATION, ++sequence, HEARTBEAT));
    }

    /** Returns when the Jobs that run will end. */
    Stream<Instant> runEnds() {
        return running.keySet().stream().map(runEnds::get).filter(Objects::nonNull);
    }

    private boolean hasCompleted(ComponentKey component, Instant now) {
        return !runEnds.getOrDefault(component, Instant.MAX).isAfter(now);
    }

    private void finish(ComponentKey component, Copy copy, Instant now) {
        boolean runs = copy.state().runs();
        Duration takes = runTimes.get(component);
        runEnds.compute(
                component,
                (same, end) -> runs && takes != null ? Objects.requireNonNullElse(end, now.plus(takes)) : null);
        boolean completed = hasCompleted(component, now);
        running.compute(component, (same, before) -> runs && !completed ? copy : null);
        int pods = runs && !completed ? (int) copy.request().pods() : 0;
        ComponentReport report = ComponentReport.builder(
                        component, copy.stamp(), copy.generation(), runs ? CopyCondition.Available : CopyCondition.Gone)
                .podsScheduled(runs)
                .completed(completed)
                .readyReplicas(pods)
                .wantedReplicas(pods)
                .build();
        reports.accept(Report.COMPONENT_KEY + component, Report.of(INCARNATION, ++sequence, report));
    }

    /** Reports the nodes if their load has changed. The load is spread evenly. */
    private void reportNodes() {
        Resources load = running.values().stream().map(Copy::request).reduce(Resources.ZERO, Resources::plus);
        if (load.equals(reportedLoad)) {
            return;
        }
        reportedLoad = load;
        int count = cluster.nodes().count();
        Resources share = new Resources(load.cpuMillis() / count, load.memoryBytes() / count, 0, load.pods() / count);
        for (NodeSpec node : cluster.nodeSpecs()) {
            NodeReport report = NodeReport.builder(node.name())
                    .allocatable(cluster.nodes().size())
                    .requested(share)
                    .labels(node.labels())
                    .build();
            reports.accept(Report.NODE_KEY + node.name(), Report.of(INCARNATION, ++sequence, report));
        }
    }
}

package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.DepartedNodeDetector;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the agent and the cluster in a dry run. A copy that gets a new command becomes Available as soon as its
 * pods fit, and a retired copy is gone at once. An unhealthy copy stays unhealthy, and a running Job never finishes.
 */
final class SimulatedAgent {
    private static final String INCARNATION = "dry-run";

    private final Map<ComponentKey, ComponentReport> copies = new TreeMap<>();
    private final Map<ComponentKey, Copy> commands = new TreeMap<>();
    private final Set<ComponentKey> unscheduled = new HashSet<>();
    private final Map<ComponentKey, Copy> lastCommands = new HashMap<>();
    private final Set<ComponentKey> preempted = new TreeSet<>();
    private final SimulatedNodes nodes;
    private final SimulatedPods pods;
    private final boolean heard;
    private @Nullable Heartbeat heartbeat;
    private @Nullable ServedApi api;
    private @Nullable NetworkReport network;
    private long sequence;

    SimulatedAgent(ClusterRecords cluster, Instant now, SimulatedPods pods) {
        Map<String, Report> nodeReports = new TreeMap<>();
        Instant lastHeard = Instant.MIN;
        for (ClusterRecords.TimestampedReport written : cluster.reports()) {
            Report report = written.report();
            lastHeard = written.at();
            Optional.ofNullable(report.component()).ifPresent(copy -> copies.put(copy.component(), copy));
            Optional.ofNullable(report.node()).ifPresent(node -> nodeReports.put(node.name(), report));
            Optional.ofNullable(report.api()).ifPresent(served -> api = served);
            Optional.ofNullable(report.network()).ifPresent(measured -> network = aged(measured, written.at(), now));
            if (report.heartbeat() != null) {
                heartbeat = running(report.heartbeat());
                new DepartedNodeDetector()
                        .onHeartbeat(report.incarnation(), nodeReports, Report::incarnation)
                        .forEach(nodeReports::remove);
            }
        }
        this.pods = pods;
        copies.values().forEach(pods::onReport);
        nodes = new SimulatedNodes(
                nodeReports.values().stream()
                        .flatMap(report -> Stream.ofNullable(report.node()))
                        .filter(NodeReport::present)
                        .toList(),
                cluster.registration(),
                ClusterClasses.of(api),
                pods);
        heard = (cluster.profile() != null && cluster.profile().ready())
                || lastHeard.isAfter(now.minus(SimulatedClockLead.USUALLY_LOST_AFTER));
    }

    private static Heartbeat running(Heartbeat last) {
        return last.withStopping(false).withUnansweredSince(null);
    }

    private static NetworkReport aged(NetworkReport report, Instant written, Instant now) {
        long since = Math.max(0, Duration.between(written, now).toMillis());
        List<NetworkReport.Connection> aged = report.connections().stream()
                .map(c -> new NetworkReport.Connection(c.peer(), c.millis(), c.ageMillis() + since, c.failure()))
                .toList();
        return new NetworkReport(report.probe(), report.podRanges(), aged);
    }

    /** Whether the real agent still reports. */
    boolean isReporting() {
        return heard;
    }

    /** Whether the simulated cluster carries out commands. */
    boolean applies() {
        return heard && heartbeat != null && heartbeat.apiServerReachable();
    }

    /** Whether the copy is in state Serving, its cluster works, and the agent last reported it as Available. */
    boolean serves(ComponentKey component, Copy copy) {
        ComponentReport last = copies.get(component);
        return applies()
                && copy.state() == CopyState.Serving
                && last != null
                && isOf(copy, last)
                && last.condition() == CopyCondition.Available;
    }

    /** Registers a copy that already existed when the dry run started. */
    void addExisting(ComponentKey component, Copy copy) {
        ComponentReport last = copies.get(component);
        if (last != null
                && last.podsScheduled()
                && !last.completed()
                && !last.idle()
                && last.condition() != CopyCondition.Gone) {
            nodes.addExisting(component, copy.request());
        }
        onCommand(component, copy);
    }

    void onCommand(ComponentKey component, Copy copy) {
        commands.put(component, copy);
        lastCommands.put(component, copy);
    }

    /** Resets the simulated cluster, so that it is healthy and runs no copies. */
    void vacate() {
        nodes.releaseAll();
        copies.clear();
        if (heartbeat != null) {
            heartbeat = running(heartbeat).withApiServerReachable(true);
        }
    }

    /** Returns the reports that an agent sends at start-up. */
    List<Report> all() {
        List<Report> reports = new ArrayList<>();
        copies.values().forEach(copy -> reports.add(Report.of(INCARNATION, ++sequence, copy)));
        nodes.all().forEach(node -> reports.add(Report.of(INCARNATION, ++sequence, node)));
        reports.addAll(measurements());
        if (heartbeat != null && api != null) {
            reports.add(Report.of(INCARNATION, ++sequence, heartbeat, api));
        }
        reports.addAll(heartbeatReports());
        return reports;
    }

    List<Report> heartbeatReports() {
        return heartbeat == null ? List.of() : List.of(Report.of(INCARNATION, ++sequence, heartbeat));
    }

    /** Returns a new report that repeats the real agent's last measured round-trip times; empty if there are none. */
    List<Report> measurements() {
        return network == null ? List.of() : List.of(Report.of(INCARNATION, ++sequence, network));
    }

    /** Carries out the commands, and returns the reports on what has changed. */
    List<Report> work() {
        List<Report> reports = new ArrayList<>();
        // stop commands come first, because they free capacity
        commands.forEach((component, copy) -> {
            if (!copy.state().runs()) {
                stop(component, copy).ifPresent(report -> reports.add(report(report)));
            }
        });
        commands.forEach((component, copy) -> {
            if (copy.state().runs()) {
                run(component, copy).ifPresent(report -> reports.add(report(report)));
            }
        });
        for (ComponentKey victim : nodes.takePreempted()) {
            Copy copy = Objects.requireNonNull(lastCommands.get(victim));
            preempted.add(victim);
            unscheduled.add(victim);
            commands.put(victim, copy);
            reports.add(report(unschedulable(victim, copy)));
        }
        commands.keySet().retainAll(unscheduled);
        nodes.takeChanged().forEach(node -> reports.add(Report.of(INCARNATION, ++sequence, node)));
        return reports;
    }

    private Report report(ComponentReport report) {
        copies.put(report.component(), report);
        return Report.of(INCARNATION, ++sequence, report);
    }

    private Optional<ComponentReport> stop(ComponentKey component, Copy copy) {
        ComponentReport last = copies.get(component);
        unscheduled.remove(component);
        if (last != null && isOf(copy, last) && last.condition() == CopyCondition.Gone) {
            return finishTask(copy, last);
        }
        nodes.release(component);
        return Optional.of(ComponentReport.builder(component, copy.stamp(), copy.generation(), CopyCondition.Gone)
                .data(data(copy, last))
                .build());
    }

    private Optional<ComponentReport> run(ComponentKey component, Copy copy) {
        ComponentReport last = copies.get(component);
        boolean current = isOf(copy, last);
        if (last != null && current && !unscheduled.contains(component) && !isStarting(last)) {
            return finishTask(copy, last);
        }
        boolean withoutPods = last != null && (last.completed() || last.idle());
        if (withoutPods || nodes.bind(component, copy.request())) {
            unscheduled.remove(component);
            return Optional.of(
                    withRunsEnded(copy, available(component, copy, last).withData(data(copy, last))));
        }
        return unscheduled.add(component) || !current ? Optional.of(unschedulable(component, copy)) : Optional.empty();
    }

    private ComponentReport unschedulable(ComponentKey component, Copy copy) {
        return ComponentReport.builder(component, copy.stamp(), copy.generation(), CopyCondition.Progressing)
                .wantedReplicas(copy.replicas())
                .reason(ComponentReport.UNSCHEDULABLE)
                .message("no node has room for one of its pods")
                .data(data(copy, copies.get(component)))
                .build();
    }

    /** Returns the copies that have given way to pods of a higher priority. */
    Set<ComponentKey> preempted() {
        return preempted;
    }

    /** Ends the data task that the real agent was working on when the dry run began. */
    private static Optional<ComponentReport> finishTask(Copy copy, ComponentReport last) {
        ComponentReport done =
                SimulatedDataMover.isAtWork(copy.data(), last.data()) ? last.withData(data(copy, last)) : last;
        return Optional.of(withRunsEnded(copy, done)).filter(report -> !report.equals(last));
    }

    /** Ends the runs of a component with data. They are those of its CronJobs, and only delay a move. */
    private static ComponentReport withRunsEnded(Copy copy, ComponentReport report) {
        return copy.data() == null
                ? report
                : report.withWork(new BatchJobStatus(report.workOrNone().schedules(), List.of()));
    }

    private static @Nullable DataReport data(Copy copy, @Nullable ComponentReport last) {
        return SimulatedDataMover.after(copy.data(), last == null ? null : last.data());
    }

    private static boolean isOf(Copy copy, @Nullable ComponentReport last) {
        return last != null && !last.stamp().isBelow(copy.stamp());
    }

    private static boolean isStarting(@Nullable ComponentReport last) {
        return last != null
                && last.condition() == CopyCondition.Progressing
                && (last.reason() == null || last.hasNormalWaitReason());
    }

    private ComponentReport available(ComponentKey component, Copy copy, @Nullable ComponentReport last) {
        ComponentReport report = ComponentReport.builder(
                        component, copy.stamp(), copy.generation(), CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(copy.replicas())
                .wantedReplicas(copy.replicas())
                .proxies(api != null && api.hasIstio() ? pods.proxiesOf(component) : Map.of())
                // a dry run takes all hooks to succeed
                .reason(copy.hooks() == null ? null : ComponentReport.HOOKS_DONE)
                .build();
        if (last == null) {
            return report;
        }
        List<BatchJobStatus.Schedule> schedules = last.workOrNone().schedules().stream()
                .map(s -> new BatchJobStatus.Schedule(
                        s.name(), copy.suspended().contains(s.name()), s.lastRun(), s.created(), false))
                .toList();
        return (last.completed() ? report.complete() : report)
                .withCondition(CopyCondition.Available, last.idle())
                .withWork(new BatchJobStatus(schedules, last.workOrNone().runs()))
                .withImages(last.images());
    }

    Capacity capacity() {
        return nodes.capacity();
    }
}

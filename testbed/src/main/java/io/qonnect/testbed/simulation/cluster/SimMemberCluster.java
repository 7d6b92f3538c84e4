package io.qonnect.testbed.simulation.cluster;

import io.qonnect.agent.reconcile.PendingCommands;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.model.SimSettings;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member cluster: a model of its agent and its API server. Workloads go on running when the network or the agent is
 * down. Roll-outs keep the old pods until the new ones are available.
 */
public final class SimMemberCluster {

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    public final String name;
    public final SimNode node;
    private final SimAgentConnection uplink;
    private final ClusterContext context;
    private final SimWorkloadController controller;
    public final SimExclusiveWorkloads exclusives;
    private int incarnation;
    private long sequence;
    private int position;

    /**
     * The time until which the agent reads no commands from offset {@link #stalledFromOffset} on. The agent still sends
     * reports.
     */
    private long stalledUntil;

    private int stalledFromOffset;

    /** The time until which the agent's reports do not arrive. The agent still reads commands. */
    private long mutedUntil;

    /** The last command acted on for each component. Stored in the cluster, so it survives agent restarts. */
    private final Map<ComponentKey, Command> acted = new TreeMap<>();

    public final SimWorkloads objects;
    public final SimCrossClusterLinks links;
    public final SimObjectInventory inventory;
    public final SimCronJobs cronJobs;
    public final SimPods pods;
    private final SimJobs jobs;
    private final SimCopyDetails details;
    private final SimReportDisturbances disturbances;

    public SimMemberCluster(
            SimEnvironment world,
            ClusterProfile template,
            SimUsers users,
            SimClusters peers,
            ClusterObserver observer) {
        this.world = world;
        this.engine = world.engine;
        this.name = template.cluster();
        this.context = new ClusterContext(name, users, observer, this::reportComponent);
        this.node = new SimNode(template, allocatable(template));
        this.uplink = new SimAgentConnection(world, name, this::acknowledged, observer);
        this.objects = new SimWorkloads(users, node);
        this.pods = new SimPods(world, context);
        this.cronJobs = new SimCronJobs(world, context, this::reportCronJob);
        this.jobs = new SimJobs(world, context, this::jobPartEnded);
        this.inventory = new SimObjectInventory(world, context, objects, pods, cronJobs);
        this.details = new SimCopyDetails(world, context, jobs);
        this.disturbances = new SimReportDisturbances(
                world,
                context,
                objects,
                jobs,
                () -> peers.all().stream().map(peer -> peer.disturbances).toList());
        this.controller = new SimWorkloadController(
                world, context, objects, inventory, pods, jobs, details, disturbances, this::reportNode);
        this.links = new SimCrossClusterLinks(
                world, context, inventory, disturbances, peer -> peers.get(peer).answersProbes(), this::send);
        this.exclusives =
                new SimExclusiveWorkloads(world, context, controller, this::isNewest, this::stoppedByWatchdog);
        if (world.hasWatchdogs) {
            exclusives.fence().watch();
        }
        startAgent();
    }

    private void startAgent() {
        int ownIncarnation = ++incarnation;
        sequence = 0;
        position = 0;
        if (world.hasWatchdogs) {
            exclusives.agentStarts(incarnation());
        }
        uplink.clear();
        links.agentStarts();
        cronJobs.agentStarts();
        engine.after(engine.span(name, 1, 50), name + " agent", () -> {
            nodeReport(ownIncarnation);
            acted.keySet().forEach(k -> report(ownIncarnation, k, null));
            sendHeartbeat(ownIncarnation);
            poll(ownIncarnation);
        });
    }

    /**
     * Replaces the agent process; the new agent reads its whole topic again. After a kill, the new agent starts at
     * once. In a graceful shutdown, the old agent announces the shutdown, and the new agent may need time to start on
     * another node.
     */
    public void restartAgent() {
        if (engine.chance(name + " stops", 0.5)) {
            uplink.send(Report.HEARTBEAT_KEY, heartbeat(true));
            incarnation++;
            engine.after(engine.span(name + " stops", 10, 3_000), name + " has an agent again", this::startAgent);
        } else {
            startAgent();
        }
    }

    /** Cuts the cluster off in both directions for at least the given time. */
    public void cut(long nanos) {
        mutedUntil = 0;
        uplink.cut(nanos);
    }

    /**
     * Keeps the agent's reports from reaching Kafka for the given time; commands still arrive. Does nothing if the
     * cluster is already cut off.
     */
    public void mute(long nanos) {
        if (!uplink.isCut()) {
            mutedUntil = engine.now() + nanos;
            uplink.cut(nanos);
        }
    }

    /** For the given time, keeps the agent from reading any command that is appended after this call. */
    public void stallCommands(long nanos) {
        stalledUntil = engine.now() + nanos;
        stalledFromOffset = world.log.topic(SimKafkaTopics.commands(name)).size();
    }

    /**
     * Kills the watchdog and restarts it after the given time. Does nothing while the agent is cut off, because a new
     * watchdog would time the agent's silence from zero and stop workloads too late.
     *
     * @param nanos the downtime; must be below half of the time that the watchdog lets the agent be silent
     */
    public void restartWatchdog(long nanos) {
        if (world.hasWatchdogs && !uplink.isCut()) {
            exclusives.fence().restartWatchdog(nanos);
        }
    }

    /** Ends all faults of the cluster. */
    public void heal() {
        uplink.heal();
        links.heal();
        stalledUntil = 0;
        if (!node.isReady()) {
            ready(true);
        }
    }

    /** Changes whether the node is ready. Workloads go on running, though the cluster counts as lost after a while. */
    public void ready(boolean now) {
        node.ready(now);
        uplink.recordReadinessChange();
        nodeReport(incarnation);
    }

    /** Replaces the labels of the node. */
    public void labelNode(Map<String, String> labels) {
        node.label(labels);
        nodeReport(incarnation);
    }

    /** Changes the node's power, price and bandwidth at random. */
    public void drift() {
        node.drift(engine.random(name));
        nodeReport(incarnation);
    }

    /** Whether the agents of other clusters reach this one, which they do unless it is cut off in both directions. */
    private boolean answersProbes() {
        return !uplink.isCut() || engine.now() < mutedUntil;
    }

    /** Whether there may be newer commands that the agent cannot read yet. */
    public boolean areCommandsStalled() {
        return engine.now() < stalledUntil;
    }

    private void sendHeartbeat(int ownIncarnation) {
        if (ownIncarnation == incarnation) {
            uplink.send(Report.HEARTBEAT_KEY, heartbeat(false));
            engine.after(SimSettings.HEARTBEAT.toNanos(), name + " beats", () -> sendHeartbeat(ownIncarnation));
        }
    }

    private Report heartbeat(boolean last) {
        Heartbeat heartbeat = Heartbeat.builder(SimSettings.HEARTBEAT.toMillis())
                .stopping(last)
                .fenceMillis(exclusives.fence().fenceMillis())
                .takesLinks(true)
                .build();
        return Report.of(incarnation(), ++sequence, heartbeat);
    }

    private void acknowledged(Report heartbeat, long sentAt) {
        if (heartbeat.incarnation().equals(incarnation())) {
            exclusives.fence().acknowledged(heartbeat.sequence(), sentAt);
        }
    }

    private String incarnation() {
        return name + "-" + incarnation;
    }

    private void poll(int ownIncarnation) {
        if (ownIncarnation != incarnation) {
            return;
        }
        if (!uplink.isCut() || engine.now() < mutedUntil) {
            unread().forEach(command -> executeCommand(ownIncarnation, command));
        } else if (world.spread) {
            // The switch to a runner-up needs no Kafka.
            links.applyPending();
        }
        engine.after(engine.span(name, 5, 30), name + " polls", () -> poll(ownIncarnation));
    }

    /** Returns the unread commands, reduced to the newest of each component as the production agent does. */
    private List<Command> unread() {
        List<SimKafkaTopics.@Nullable Entry> log = world.log.topic(SimKafkaTopics.commands(name));
        int end = areCommandsStalled() ? stalledFromOffset : log.size();
        PendingCommands pending = new PendingCommands();
        while (position < end) {
            SimKafkaTopics.Entry entry = log.get(position++);
            if (entry != null && SimCrossClusterLinks.isKey(entry.key())) {
                links.read(entry.key(), (byte[]) entry.value());
            } else if (entry != null && entry.value() instanceof byte[] bytes) {
                pending.add(world.log.command(bytes));
            }
        }
        links.applyPending();
        return pending.drain();
    }

    private void executeCommand(int ownIncarnation, Command command) {
        ComponentKey key = command.component();
        Command last = acted.get(key);
        if (last != null && command.stamp().isBelow(last.stamp())) {
            world.count("stale command dropped");
            report(ownIncarnation, key, "StaleCommand");
            return;
        }
        Optional<ComponentKey> scheduler = inventory.holder(key.application(), SimManifests.CRON_JOB);
        engine.trace(() -> name + " acts: " + command.action() + " " + key + " at " + command.stamp());
        context.observer().commandAccepted(name, command);
        acted.put(key, command);
        if (command.action() == Command.Action.Run && context.users().isExclusive(key.application())) {
            exclusives.run(ownIncarnation, command);
        } else if (last != null && last.stamp().equals(command.stamp())) {
            if (command.action() == Command.Action.Run) {
                inventory.run(command);
            }
            report(ownIncarnation, key, null);
        } else if (command.action() == Command.Action.Run) {
            controller.apply(command);
        } else {
            exclusives.delete(key);
            controller.delete(command);
        }
        // if the CronJob now belongs to another component, send a new report for its former component, which no longer
        // includes the CronJob
        scheduler
                .filter(former -> !former.equals(key) && !inventory.has(former, SimManifests.CRON_JOB))
                .ifPresent(this::reportComponent);
    }

    /**
     * Whether the command is still current: the agent has not restarted since it read the command, and knows no newer
     * command for the component.
     */
    private boolean isNewest(int ownIncarnation, Command command) {
        return ownIncarnation == incarnation && command.equals(acted.get(command.component()));
    }

    /**
     * Called when the watchdog has stopped a component. The agent notices the stop and tries to start the component
     * again.
     */
    private void stoppedByWatchdog(ComponentKey key) {
        controller.end(key);
        engine.after(engine.span(name, 5, 50), name + " sees it", () -> {
            Command last = acted.get(key);
            if (last != null && last.action() == Command.Action.Run) {
                exclusives.run(incarnation, last);
            }
        });
    }

    /** Sends the agent's status report for a component, such as Progressing or Available, to Kafka. */
    private void reportComponent(ComponentKey key) {
        report(incarnation, key, null);
    }

    private void reportCronJob(AppKey app) {
        inventory.holder(app, SimManifests.CRON_JOB).ifPresent(this::reportComponent);
    }

    private void jobPartEnded(ComponentKey key) {
        disturbances.mayOpenGap(key);
    }

    private void report(int ownIncarnation, ComponentKey key, @Nullable String reason) {
        Command last = acted.get(key);
        if (ownIncarnation != incarnation || last == null) {
            return;
        }
        CopyCondition condition = exclusives.isRefused(last) ? CopyCondition.Fenced : objects.condition(last);

        boolean scheduled = objects.isScheduled(key);
        Stamp stamp = last.stamp();
        ComponentReport report = ComponentReport.builder(key, stamp, last.generation(), condition)
                .podsScheduled(scheduled)
                .wantedReplicas(1)
                .reason(reason)
                .providers(last.providers())
                .build();
        boolean left = condition == CopyCondition.Gone
                && inventory.withData(key.application()).filter(key::equals).isPresent();
        report = left ? report.withKeptClaims("data") : objects.pulls(key) ? report.withDeadlinePaused() : report;
        report = world.hasCronJobs
                ? report.withWork(cronJobs.batchJobStatus(last, inventory.has(key, SimManifests.CRON_JOB)))
                : report;
        ComponentReport sent = disturbances.distort(details.addTo(jobs.addTo(report)));
        engine.trace(() -> name + " reports " + text(sent));
        uplink.send("component/" + key, Report.of(incarnation(), ++sequence, sent));
        links.report(key.application());
    }

    private static String text(ComponentReport report) {
        return report.component() + " " + report.condition() + " at " + report.stamp()
                + (report.completed() ? ", completed" : "")
                + Stream.of(
                                report.workOrNone().runs().stream().map(run -> ", runs " + run.name()),
                                report.claims().stream().map(claim -> ", uses " + claim),
                                report.notes().stream().map(note -> ", " + note.kind()),
                                report.entries().values().stream().map(addresses -> ", addresses " + addresses))
                        .flatMap(parts -> parts)
                        .collect(Collectors.joining());
    }

    private void send(LinkReport report) {
        uplink.send(Report.LINKS_KEY + report.application(), Report.of(incarnation(), ++sequence, report));
    }

    /** Sends the node's readiness, resource requests and metrics to Kafka. */
    private void reportNode() {
        nodeReport(incarnation);
    }

    private void nodeReport(int ownIncarnation) {
        if (ownIncarnation != incarnation) {
            return;
        }
        Instant at = Instant.EPOCH.plusNanos(engine.now());
        uplink.send(SimNode.key(), Report.of(incarnation(), ++sequence, node.report(objects.bound(), at)));
    }

    /**
     * Returns the {@link Stamp} of the command that a component's healthy pods run. Empty if there are no such pods, or
     * if the cluster has an outage or had one recently.
     */
    public Optional<Stamp> runsCleanly(ComponentKey key) {
        return uplink.isStable() && node.isReady()
                ? Optional.ofNullable(objects.healthyPodsStamp(key))
                : Optional.empty();
    }

    /** Whether the node has room for one more component, after reserving room for the pods that are already waiting. */
    public boolean takesOneMore(ComponentKey key, Resources request) {
        return objects.hasRoom(key, request.plus(objects.waitingRequests()));
    }

    /** Whether the component's pods crashed before the cluster last reconnected and have not recovered since. */
    public boolean returnedWithout(ComponentKey key) {
        long since = objects.downSince(key);
        return since >= 0 && since < uplink.returnedAt();
    }

    /** Whether the component has been available in this cluster and is not being stopped. Crashes are ignored. */
    public boolean serves(ComponentKey key) {
        return objects.serves(key);
    }

    /**
     * Returns the offset below which tombstones may be compacted out of this cluster's command topic. This is the
     * agent's read position, or 0 while it has read Service routes that it could not apply yet.
     */
    public int appliedUpTo() {
        return links.hasPending() ? 0 : position;
    }

    /**
     * Returns the allocatable resources of the cluster's node. The values are those of the QONNECT paper, or barely
     * enough for a few pods if clusters can run out of room in this run.
     */
    private Resources allocatable(ClusterProfile template) {
        Resources all = template.capacity().allocatable();
        long pods = world.crowded ? world.engine.random("room").nextLong(3, 11) : 0;
        return pods == 0
                ? all
                : new Resources(Bookinfo.REQUEST.cpuMillis() * pods, all.memoryBytes(), all.storageBytes(), all.pods());
    }
}

package io.qonnect.testbed.simulation.reports;

import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.Dice;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The agent of a {@link Member}. An honest one carries out its commands at once. One that lies also reports copies that
 * it never got, claims and Jobs that would keep them there, and the lowest power and price; it may ignore a stop.
 */
final class ReportingAgent {
    private static final long FENCE_MILLIS = 20_000;
    private static final Resources NODE = new Resources(16_000, 64L << 30, 100L << 30, 110);

    final Member member;
    private final Dice dice;
    private final Map<ComponentKey, ComponentReport> copies = new TreeMap<>();
    private final Map<ComponentKey, ComponentReport> reported = new TreeMap<>();
    private boolean nodeReported;
    private long sequence;
    private int silentTicks;

    ReportingAgent(Member member, Dice dice) {
        this.member = member;
        this.dice = dice;
    }

    void execute(Command command) {
        boolean runs = command.action() == Command.Action.Run || (member.lies() && dice.chance(0.3));
        copies.put(command.component(), report(command.component(), command.stamp(), command.generation(), runs));
    }

    private static ComponentReport report(ComponentKey key, Stamp stamp, long generation, boolean runs) {
        return ComponentReport.builder(key, stamp, generation, runs ? CopyCondition.Available : CopyCondition.Gone)
                .podsScheduled(runs)
                .readyReplicas(runs ? 1 : 0)
                .wantedReplicas(1)
                .build();
    }

    boolean runs(ComponentKey key) {
        ComponentReport copy = copies.get(key);
        return copy != null && copy.condition() != CopyCondition.Gone;
    }

    /** Makes the agent report everything again, as it does to an empty Kafka. */
    void reconnect() {
        reported.clear();
        nodeReported = false;
        silentTicks = 0;
    }

    void fallSilent(int ticks) {
        silentTicks = ticks;
    }

    /** Invents a copy of a component, or reasons why the copy cannot leave. */
    void lieAbout(ComponentKey key, long epoch) {
        ComponentReport known = copies.get(key);
        ComponentReport lie = known == null || !runs(key)
                ? report(key, new Stamp(epoch, dice.chance(0.5) ? 0 : 9_999), 0, true)
                : report(key, known.stamp(), known.generation(), true);
        if (dice.chance(0.3)) {
            lie = lie.withClaims(List.of(dice.oneOf(List.of("data", "invented"))));
        }
        if (dice.chance(0.2)) {
            lie = lie.withNotes(
                    List.of(new ObjectNote(ObjectNote.Kind.PartialRollout, "Deployment/db", "two revisions run")));
        }
        if (dice.chance(0.2)) {
            lie = lie.withWork(
                    new BatchJobStatus(List.of(), List.of(new BatchJobStatus.Run("invented", null, null, false))));
        }
        copies.put(key, lie);
    }

    /** Sends what has changed, and a heartbeat. */
    void report(ModelledControlPlane plane, Duration tick, List<AppKey> applications) {
        if (silentTicks > 0) {
            silentTicks--;
            return;
        }
        if (!nodeReported) {
            nodeReported = true;
            plane.report(member.name(), Report.NODE_KEY + "n", Report.of("agent", ++sequence, node(plane.now())));
        }
        copies.forEach((key, copy) -> {
            if (!copy.equals(reported.put(key, copy))) {
                plane.report(member.name(), Report.COMPONENT_KEY + key, Report.of("agent", ++sequence, copy));
            }
        });
        List<ExpiringClaim> retained = applications.stream()
                .filter(application -> member.lies() && dice.chance(0.05))
                .map(application ->
                        new ExpiringClaim(application, "data", plane.now().plus(Duration.ofDays(1))))
                .toList();
        Heartbeat heartbeat = Heartbeat.builder(tick.toMillis())
                .fenceMillis(FENCE_MILLIS)
                .takesLinks(true)
                .build();
        plane.report(member.name(), Report.HEARTBEAT_KEY, Report.of("agent", ++sequence, heartbeat, retained));
    }

    private NodeReport node(Instant now) {
        Map<String, NodeReading> readings = new TreeMap<>();
        for (Metric metric : List.of(Metric.POWER, Metric.COST)) {
            readings.put(
                    metric.id(),
                    new NodeReading(
                            member.lies() ? "1" : dice.oneOf(List.of("20", "30", "40")),
                            metric.unit(),
                            now,
                            "measured"));
        }
        return NodeReport.builder("n")
                .allocatable(NODE)
                .requested(Resources.ZERO)
                .labels(member.nodeLabels())
                .readings(readings)
                .build();
    }
}

package io.qonnect.testbed.bench.sites;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A quiet site with one till, whose reports follow its own trouble and the faults of a version. */
final class TroubledSite {
    /** A reason for which a pod is not ready, as an agent reports it. */
    record Fault(String reason, String message, boolean stopsOldPod) {}

    final String name;
    private final ModelledControlPlane plane;
    private final Duration startTime;
    private @Nullable Command unread;
    private @Nullable Command command;
    private @Nullable Fault ofVersion;
    private @Nullable ComponentReport reported;
    private Instant readyAt = Instant.MAX;
    private Instant heartbeatAt = Instant.MIN;
    private boolean hasPod;
    private long sequence;

    TroubledSite(String name, ModelledControlPlane plane, Duration startTime) {
        this.name = name;
        this.plane = plane;
        this.startTime = startTime;
        plane.register(ClusterRegistration.builder(name, Tier.edge).build());
        NodeReport node = NodeReport.builder("box")
                .allocatable(new Resources(4_000, 8L << 30, 0, 110))
                .requested(Resources.ZERO)
                .build();
        plane.report(name, Report.NODE_KEY + node.name(), Report.of(name, ++sequence, node));
    }

    void receive(Command newest, @Nullable Fault fault) {
        unread = newest;
        ofVersion = fault;
    }

    /** Does what is due while the site is online. */
    void work(@Nullable Fault trouble) {
        Instant now = plane.now();
        if (!now.isBefore(heartbeatAt)) {
            for (int beats = now.isAfter(heartbeatAt) ? 4 : 1; beats > 0; beats--) {
                plane.report(
                        name,
                        Report.HEARTBEAT_KEY,
                        Report.of(name, ++sequence, Heartbeat.builder(60_000).build()));
            }
            heartbeatAt = now.plusSeconds(60);
        }
        if (unread != null) {
            command = unread;
            unread = null;
            readyAt = now.plus(startTime);
        }
        if (command == null) {
            return;
        }
        Fault fault = now.isBefore(readyAt) ? null : ofVersion;
        if (trouble != null && (trouble.stopsOldPod() || now.isBefore(readyAt))) {
            fault = trouble;
            readyAt = now.plus(startTime);
        }
        boolean available = fault == null && !now.isBefore(readyAt);
        hasPod = available || (hasPod && (fault == null || !fault.stopsOldPod()));
        ComponentReport report = ComponentReport.builder(
                        command.component(),
                        command.stamp(),
                        command.generation(),
                        available ? CopyCondition.Available : CopyCondition.Progressing)
                .podsScheduled(true)
                .readyReplicas(hasPod ? 1 : 0)
                .wantedReplicas(1)
                .build();
        if (!available) {
            report = fault == null
                    ? report.withReason(ComponentReport.STARTING, "starts")
                    : report.withReason(fault.reason(), fault.message());
        }
        if (!report.equals(reported)) {
            reported = report;
            plane.report(name, Report.COMPONENT_KEY + command.component(), Report.of(name, ++sequence, report));
        }
    }
}

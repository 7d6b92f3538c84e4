package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ReportPosition;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The faults that the pods, Jobs and agent of one member cluster meet. */
final class ClusterConditions {
    final String name;
    int diskFullUntil;
    int jobsKilledUntil;

    /** The number of the agent's last report before the watchdog found it silent. */
    long lastSequenceBeforeSilence;

    private final SimWorld world;
    private @Nullable StartFault startFault;
    private Instant startFaultSince = Instant.MAX;

    /** Ends the agent's work in a tick. */
    static final class AgentCrash extends RuntimeException {}

    ClusterConditions(SimWorld world, String name) {
        this.world = world;
        this.name = name;
    }

    boolean isDiskFull() {
        return !world.calm && world.tick < diskFullUntil;
    }

    /** Keeps pods with claims from starting until the faults end. */
    void breakStarts(StartFault fault) {
        startFault = fault;
        startFaultSince = world.now();
    }

    boolean hasLackedSecretSince(Instant time) {
        return startFault() == StartFault.MissingSecret && startFaultSince.isBefore(time);
    }

    @Nullable
    StartFault startFault() {
        return world.calm ? null : startFault;
    }

    boolean killsJobs() {
        return !world.calm && world.tick < jobsKilledUntil;
    }

    /** Whether the lead made a command after it had heard from the cluster again. */
    boolean isAfterSilence(Command command) {
        ReportPosition position = command.lastReport();
        return position == null || position.sequence() > lastSequenceBeforeSilence;
    }

    /** Called before each write of the agent, which may crash instead. */
    void beforeWrite() {
        if (world.mishap(0.01)) {
            throw new AgentCrash();
        }
    }
}

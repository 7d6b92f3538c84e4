package io.qonnect.agent.reconcile;

import io.qonnect.kb.report.ReportPosition;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the agent may now change exclusive components (allowed in only one cluster at a time). Called by
 * workers.
 */
public interface ExclusiveComponentWriteGuard {
    /** Guard that allows every write, for an agent whose heartbeats always count as acknowledged. */
    ExclusiveComponentWriteGuard ALWAYS = new ExclusiveComponentWriteGuard() {
        @Override
        public boolean hasRecentAck() {
            return true;
        }

        @Override
        public boolean isCommandFresh(@Nullable ReportPosition position) {
            return true;
        }
    };

    /**
     * Returns whether Kafka has recently acknowledged a heartbeat of this agent, and the watchdog, if there is one, has
     * noticed that the agent is alive.
     */
    boolean hasRecentAck();

    /**
     * Returns whether a command is recent enough to start an exclusive workload that is not running. {@code position}
     * identifies the last report that QONNECT's lead process had read when it decided on the command.
     */
    boolean isCommandFresh(@Nullable ReportPosition position);
}

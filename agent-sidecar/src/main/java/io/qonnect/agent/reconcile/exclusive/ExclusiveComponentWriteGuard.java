package io.qonnect.agent.reconcile.exclusive;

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
     * Returns whether a command may start a workload that must never run in two clusters. The command must have been
     * issued after the last gap in this agent's heartbeats, because the workload may have been started elsewhere during
     * the gap.
     *
     * @param position the last report of this cluster that the command's sender had read
     */
    boolean isCommandFresh(@Nullable ReportPosition position);
}

package io.qonnect.agent.reconcile;

import io.qonnect.kb.report.ReportPosition;
import org.jspecify.annotations.Nullable;

/** Tells whether exclusive components may be touched now. Called by workers. */
public interface ExclusivePermit {
    /** Permit of an agent that is always heard. */
    ExclusivePermit ALWAYS = new ExclusivePermit() {
        @Override
        public boolean isHeard() {
            return true;
        }

        @Override
        public boolean isAnswered(@Nullable ReportPosition heard) {
            return true;
        }
    };

    /** Returns whether the agent's heartbeats are acknowledged. */
    boolean isHeard();

    /**
     * Returns whether a command that the lead decided after reading this report may start a workload that does not run.
     */
    boolean isAnswered(@Nullable ReportPosition heard);
}

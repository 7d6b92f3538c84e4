package io.qonnect.planner.status;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;

/** What a roll-out does now. Unlike the recorded {@link Rollout.State}, the phase tells why a wave does not pass. */
public enum RolloutPhase {
    Progressing,
    /** A pause of the application holds the next wave. */
    Paused,
    /** The wave waits for something unusual, such as sites that fell silent with the new version. */
    Waiting,
    Halted,
    RolledBack,
    Complete;

    /** Returns the phase of a decision's roll-out. An application without one counts as Complete. */
    public static RolloutPhase of(Decision decision) {
        Rollout rollout = decision.rollout();
        if (rollout == null) {
            return Complete;
        }
        return switch (rollout.state()) {
            case Progressing -> decision.pause() != null ? Paused : rollout.message() != null ? Waiting : Progressing;
            case Complete -> Complete;
            case Halted, UNKNOWN -> Halted;
            case RolledBack -> RolledBack;
        };
    }

    /** Whether {@code qonnect resume} lets the roll-out go on. */
    public boolean isResumable() {
        return this == Waiting || this == Halted || this == RolledBack;
    }
}

package io.qonnect.client.view;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.kb.decision.PendingComponent;
import java.util.Arrays;
import java.util.Optional;

/** The reasons for which a component stays in a cluster that it should leave, although another may have room. */
public enum HoldKind {
    /** The application is paused. */
    Paused(PendingComponent.PAUSED),
    /** The move would drop something that is in force, such as a canary by partition. */
    InForce(PendingComponent.IN_FORCE),
    /** A Job runs. This is the only hold that ends by itself. */
    JobRuns(PendingComponent.JOB_RUNS);

    private final String code;

    HoldKind(String code) {
        this.code = code;
    }

    /** Returns what holds a Pending component; empty = it is Pending for another reason. */
    public static Optional<HoldKind> of(PendingComponent pending) {
        return Arrays.stream(values()).filter(hold -> pending.has(hold.code)).findFirst();
    }

    /** Returns a sentence on how the hold ends. */
    public String remedy(SuggestedCommandFormatter commands, String app) {
        return switch (this) {
            case Paused -> "It moves after `" + commands.of("unpause " + app) + "`.";
            case InForce -> "Finish or undo that change, or publish it; the component then moves.";
            case JobRuns -> "Wait for the Job; the component then moves.";
        };
    }
}

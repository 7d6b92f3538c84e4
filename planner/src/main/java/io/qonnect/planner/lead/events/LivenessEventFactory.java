package io.qonnect.planner.lead.events;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.planner.liveness.LivenessChange;
import java.time.Instant;

/** Creates events from liveness changes. */
public final class LivenessEventFactory {
    private LivenessEventFactory() {}

    public static Event of(DecisionEventFactory decisionEvents, Instant at, LivenessChange change) {
        String reason = switch (change.kind()) {
            case Appeared -> EventReasons.CLUSTER_APPEARED;
            case Suspected -> EventReasons.CLUSTER_SUSPECTED;
            case Recovered -> EventReasons.CLUSTER_RECOVERED;
            case Lost -> EventReasons.CLUSTER_LOST;
            case Returning -> EventReasons.CLUSTER_RETURNING;
            case Returned -> EventReasons.CLUSTER_RETURNED;
            case MassFailure -> EventReasons.MASS_FAILURE;
            case MassFailureOver -> EventReasons.MASS_FAILURE_OVER;
        };
        Severity severity = switch (change.kind()) {
            case Suspected, Lost, MassFailure -> Severity.Warning;
            case Appeared, Recovered, Returning, Returned, MassFailureOver -> Severity.Normal;
        };
        return decisionEvents.event(at, severity, reason, null, null, change.cluster(), change.text());
    }
}

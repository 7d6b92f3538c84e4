package io.qonnect.planner.lead;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.planner.liveness.LivenessChange;
import java.time.Instant;

/** Creates events from liveness changes. */
final class LivenessEvents {
    private LivenessEvents() {}

    static Event of(DecisionEvents decisionEvents, Instant at, LivenessChange change) {
        String reason = switch (change.kind()) {
            case Appeared -> "ClusterAppeared";
            case Suspected -> "ClusterSuspected";
            case Recovered -> "ClusterRecovered";
            case Lost -> "ClusterLost";
            case Returning -> "ClusterReturning";
            case Returned -> "ClusterReturned";
            case MassFailure -> "MassFailure";
            case MassFailureOver -> "MassFailureOver";
        };
        Severity severity = switch (change.kind()) {
            case Suspected, Lost, MassFailure -> Severity.Warning;
            case Appeared, Recovered, Returning, Returned, MassFailureOver -> Severity.Normal;
        };
        return decisionEvents.event(at, severity, reason, null, null, change.cluster(), change.text());
    }
}

package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.Right;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.component.PlacementBlockers;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import java.time.Instant;

/** Lets the lead try again what it has given up for an application, and start its Jobs that wait. */
public record ResumeApplication(AppKey application) implements OrderOperation {
    @Override
    public Right right() {
        return Right.change(application.namespace());
    }

    public static boolean isPossible(Decision decision) {
        return hasWaitingJobs(decision)
                || !PlacementBlockers.failureMessages(decision).isEmpty();
    }

    public static boolean hasWaitingJobs(Decision decision) {
        return decision.runs().values().stream().anyMatch(JobRun::waits);
    }

    @Override
    public Plan<OperatorOrder> plan(ChangeContext context) {
        Decision decision = context.decision(application);
        if (!isPossible(decision)) {
            throw RequestFailed.notAccepted(
                    "Nothing of " + DisplayFormatter.app(application) + " has failed: there is nothing to resume.");
        }
        Instant now = context.access().now();
        return new Plan<>(
                new OperatorOrder(OperatorOrder.Kind.Resume, application, decision.stamp(), now, null, null),
                PlacementBlockers.failureMessages(decision).stream()
                        .map(WarningCode.FAILURE_RETRIED::of)
                        .toList());
    }
}

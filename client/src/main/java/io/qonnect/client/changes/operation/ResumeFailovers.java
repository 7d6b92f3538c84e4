package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.Right;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.component.PlacementBlockers;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.order.OperatorOrder;
import java.util.List;

/** Resumes the failovers that were stopped because many clusters fell silent at once. */
public record ResumeFailovers() implements OrderOperation {
    @Override
    public Right right() {
        return Right.OPERATE;
    }

    @Override
    public Plan<OperatorOrder> plan(ChangeContext context) {
        String stop = PlacementBlockers.massFailure(context.view(ViewTopic.Events))
                .orElseThrow(
                        () -> RequestFailed.notAccepted("No mass-failure stop holds: there is nothing to resume."));
        return new Plan<>(
                new OperatorOrder(
                        OperatorOrder.Kind.Resume, null, null, context.access().now(), null, null),
                List.of(WarningCode.FAILOVERS_RESUMED.of(stop)));
    }
}

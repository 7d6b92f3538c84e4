package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.Right;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.order.OperatorOrder;
import java.util.List;

/**
 * Pauses an application, so that somebody can repair it by hand.
 *
 * @param paused false = ends the pause
 */
public record PauseApplication(AppKey application, boolean paused) implements OrderOperation {
    @Override
    public Right right() {
        return Right.change(application.namespace());
    }

    @Override
    public Plan<OperatorOrder> plan(ChangeContext context) {
        OperatorOrder.Kind kind = paused ? OperatorOrder.Kind.Pause : OperatorOrder.Kind.Unpause;
        Stamp seen = context.decision(application).stamp();
        return new Plan<>(
                new OperatorOrder(kind, application, seen, context.access().now(), null, null), List.of());
    }

    /** Whether the lead has decided so already. A caller that needs no receipt may then leave the order unsent. */
    public boolean isInEffect(ChangeContext context) {
        return (context.decision(application).pause() != null) == paused;
    }
}

package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.topic.Topics;

/** An operation that asks something of the lead or of a hub once, and makes no new version. */
public interface OrderOperation extends Operation<OperatorOrder> {
    @Override
    default RecordPosition write(ChangeContext context, OperatorOrder order) {
        return context.write(
                Topics.ORDERS, writer -> writer.order(order, context.headers().author()));
    }
}

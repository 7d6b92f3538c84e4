package io.qonnect.client.operation;

import io.qonnect.client.change.ChangeContext;
import io.qonnect.client.change.RecordPosition;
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

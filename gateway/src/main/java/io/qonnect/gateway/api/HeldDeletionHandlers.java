package io.qonnect.gateway.api;

import io.qonnect.client.change.HeldDeletions;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.topic.Topics;
import java.util.List;

/** The API operations on the deletions that a hub holds because they were too many. */
final class HeldDeletionHandlers {
    private final FederationModel model;
    private final UserChangeWriter writer;

    /** An application whose deletion waits. */
    record HeldDeletion(AppKey application) {}

    /** The held deletions that a user may see. */
    record HeldDeletionList(List<HeldDeletion> items) {}

    HeldDeletionHandlers(FederationModel model, UserChangeWriter writer) {
        this.model = model;
        this.writer = writer;
    }

    ApiReply list(ApiRequest request) {
        return ApiReply.json(new HeldDeletionList(model.read(state -> HeldDeletions.of(state.view())).stream()
                .filter(request::includes)
                .map(HeldDeletion::new)
                .toList()));
    }

    /** Lets the held deletions of one namespace go on. Whoever may delete its applications may do so. */
    ApiReply resume(ApiRequest request) {
        String namespace = request.name("namespace");
        ApplicationChangeHandlers.requireChange(request.rights(), namespace);
        OperatorOrder order =
                new OperatorOrder(OperatorOrder.Kind.ResumeNamespaceDeletions, null, null, request.now(), namespace);
        return ApiReply.accepted(new ChangeReceipt(
                Topics.ORDERS, writer.order(order, request.user().name()), null, null));
    }
}

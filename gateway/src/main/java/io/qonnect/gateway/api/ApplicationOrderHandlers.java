package io.qonnect.gateway.api;

import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.topic.Topics;

/** The API operations that give the lead an order for one application. An order makes no new version. */
final class ApplicationOrderHandlers {
    private final FederationModel model;
    private final UserChangeWriter writer;

    ApplicationOrderHandlers(FederationModel model, UserChangeWriter writer) {
        this.model = model;
        this.writer = writer;
    }

    ApiReply resume(ApiRequest request) {
        Decision decision = decision(request);
        if (!isResumable(decision)) {
            throw new ApiError(409, "Nothing of " + request.application() + " has failed: there is nothing to resume.");
        }
        return order(request, OperatorOrder.Kind.Resume, decision);
    }

    ApiReply pause(ApiRequest request) {
        return order(request, OperatorOrder.Kind.Pause, decision(request));
    }

    ApiReply unpause(ApiRequest request) {
        return order(request, OperatorOrder.Kind.Unpause, decision(request));
    }

    /** Whether a roll-out has stopped or a component has failed in a cluster, so that {@code resume} has something to try again. */
    static boolean isResumable(Decision decision) {
        return !PlacementBlockers.failureMessages(decision).isEmpty();
    }

    /** Returns the newest decision of the application, for a user who may change the application. */
    private Decision decision(ApiRequest request) {
        AppKey key = request.application();
        ApplicationChangeHandlers.requireChange(request.rights(), key.namespace());
        return model.read(state -> state.view().decisionState().decision(key))
                .filter(decision -> !decision.deleted())
                .orElseThrow(() -> ApplicationQueryHandlers.missing(key));
    }

    private ApiReply order(ApiRequest request, OperatorOrder.Kind kind, Decision decision) {
        AppKey key = request.application();
        OperatorOrder order = new OperatorOrder(kind, key, decision.stamp(), request.now(), null);
        return ApiReply.accepted(new ChangeReceipt(
                Topics.ORDERS, writer.order(order, request.user().name()), key, null));
    }
}

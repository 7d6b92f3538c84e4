package io.qonnect.gateway.api;

import io.qonnect.client.changes.HeldDeletions;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.AppKey;
import java.util.List;

/** The API operation that lists the deletions that a hub holds because they were too many. */
final class HeldDeletionHandlers {
    private final FederationModel model;

    /** An application whose deletion waits. */
    record HeldDeletion(AppKey application) {}

    /** The held deletions that a user may see. */
    record HeldDeletionList(List<HeldDeletion> items) {}

    HeldDeletionHandlers(FederationModel model) {
        this.model = model;
    }

    ApiReply list(ApiRequest request) {
        return ApiReply.json(new HeldDeletionList(model.read(state -> HeldDeletions.of(state.view())).stream()
                .filter(request::includes)
                .map(HeldDeletion::new)
                .toList()));
    }
}

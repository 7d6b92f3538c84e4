package io.qonnect.gateway.api;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.name.AppKey;
import java.util.List;

/** The operation that reads one component down to its pods. */
final class ComponentQueryHandlers {
    private final FederationModel model;

    /**
     * A component with all that its page shows.
     *
     * @param copies its objects, pods and addresses in each cluster, the serving copy first; of many sites, the few that need attention most
     */
    record ComponentDetail(ComponentStatus status, List<CopyContents> copies) {}

    ComponentQueryHandlers(FederationModel model) {
        this.model = model;
    }

    ApiReply get(ApiRequest request) {
        AppKey application = request.application();
        String name = request.name("component");
        return ApiReply.json(model.read(state -> {
            ComponentStatus status = state
                    .application(application, request.rights())
                    .orElseThrow(() -> ApplicationQueryHandlers.missing(application))
                    .components()
                    .stream()
                    .filter(one -> one.component().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new ApiError(404, "There is no component " + application.component(name) + "."));
            return new ComponentDetail(
                    status,
                    CopyContents.of(state.view(), status.abridged(request.text("cluster"))).stream()
                            .filter(copy -> request.matchesFilter("cluster", copy.cluster()))
                            .toList());
        }));
    }
}

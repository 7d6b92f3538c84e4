package io.qonnect.gateway.api;

import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import io.qonnect.gateway.model.FederationModel;
import java.util.List;

/** Tells a command line for which cluster to render a chart. Charts are rendered on the user's machine, which has the files and Helm. */
final class ChartTargetHandler {
    private final FederationModel model;

    ChartTargetHandler(FederationModel model) {
        this.model = model;
    }

    ApiReply get(ApiRequest request) {
        return ApiReply.json(model.read(
                state -> HelmTargetCluster.of(state.view(), list(request, "tiers"), list(request, "clusters"))));
    }

    private static List<String> list(ApiRequest request, String parameter) {
        return request.text(parameter)
                .map(names -> List.of(names.split(",", 0)))
                .orElse(List.of());
    }
}

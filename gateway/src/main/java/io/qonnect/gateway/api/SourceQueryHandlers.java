package io.qonnect.gateway.api;

import io.qonnect.client.status.sources.ReceivedReading;
import io.qonnect.client.status.sources.SourceLister;
import io.qonnect.client.status.sources.SourceStatus;
import io.qonnect.gateway.model.GatewayModels;
import java.util.List;

/** The operation that lists the sources of readings. Every user sees the readings about clusters, as every user sees all clusters. */
final class SourceQueryHandlers {
    private final GatewayModels models;

    SourceQueryHandlers(GatewayModels models) {
        this.models = models;
    }

    ApiReply list(ApiRequest request) {
        List<ReceivedReading> visible = models.past().readings(request.now()).stream()
                .filter(one -> request.rights().showsReading(one.reading()))
                .toList();
        List<SourceStatus> all =
                models.present().read(state -> SourceLister.list(state.view(), visible, request.now()));
        return ApiReply.json(ResultPage.of(
                request, all.stream().filter(one -> request.matchesSearch(one.source())), SourceStatus::source));
    }
}

package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.store.Visibility;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.ShopFleet;
import org.junit.jupiter.api.Test;

class SpreadResourceStatusTest {
    @Test
    void countsSitesNamesNumberedClustersAndShowsTheWave() {
        InMemoryHub hub = new InMemoryHub();
        hub.apply("shops", "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"settings\"}}");
        try (RecordedGateway gateway = ShopFleet.inWave()) {
            ResourceStatus status = gateway.read(state -> PublicationState.inForce(
                            state.view(),
                            state.application(ShopFleet.SHOPS, Visibility.ALL).orElseThrow(),
                            false))
                    .status(hub.resource("shops"), null, gateway.now());

            assertThat(status.components())
                    .extracting(
                            ResourceStatus.Component::copies,
                            one -> one.clusters().size())
                    .containsExactlyInAnyOrder(tuple("490 of 500, 9 offline, 1 pending", 0), tuple("2 of 2", 2));
            assertThat(status.rollout())
                    .extracting(
                            ResourceStatus.RolloutProgress::state,
                            ResourceStatus.RolloutProgress::wave,
                            ResourceStatus.RolloutProgress::waves)
                    .containsExactly("Progressing", 3, 4);
        }
    }
}

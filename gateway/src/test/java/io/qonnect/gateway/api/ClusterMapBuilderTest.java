package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.fixture.ClusterLosses;
import io.qonnect.gateway.fixture.RecordedGateway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterMapBuilderTest {
    @AutoClose
    private final RecordedGateway gateway = ClusterLosses.lostCluster();

    @Test
    void showsWhatIsDownInTheLostClusterAndNotWhereOthersRecovered() {
        JsonNode lost = cluster("viewer", "fog-energy");
        JsonNode refuge = cluster("viewer", "cloud-cost");

        assertThat(lost.path("down").asInt()).isEqualTo(3);
        assertThat(lost.path("guests").findValuesAsText("application"))
                .containsExactly("bookinfo/bookinfo", "paper-bookinfo/paper-bookinfo");
        assertThat(lost.at("/guests/0/names")).map(JsonNode::asText).containsExactly("details", "reviews");
        assertThat(refuge.path("down").asInt() + refuge.path("degraded").asInt())
                .isZero();
        assertThat(refuge.path("guests").findValuesAsText("application"))
                .containsExactly("connected/connected", "hello/hello");
    }

    @Test
    void countsNothingOfOtherNamespaces() {
        assertThat(cluster("team", "fog-energy").path("down").asInt()).isZero();
        assertThat(cluster("team", "cloud-cost").path("applications").asInt()).isOne();
    }

    private JsonNode cluster(String user, String name) {
        return gateway.as(user)
                .get("/overview")
                .is(200)
                .json()
                .path("clusters")
                .valueStream()
                .filter(one -> one.path("cluster").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }
}

package io.qonnect.client.install;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterIdentityTest {
    @ParameterizedTest
    @CsvSource({
        "cork, 1, true, has joined as dublin",
        "dublin, 2, false, may be another cluster",
        "stolen, 3, true, is revoked"
    })
    void refusesATakenNameOrCluster(String name, String uid, boolean ownsName, String reason) {
        ClusterRegistration dublin = ClusterRegistration.builder("dublin", Tier.edge)
                .labels(Map.of(ClusterIdentity.LABEL, "1"))
                .build();
        List<ClusterRegistration> members = List.of(
                dublin, ClusterRegistration.builder("stolen", Tier.edge).build().asRevoked());
        assertThatThrownBy(() -> ClusterIdentity.requireUnique(name, uid, ownsName, members))
                .hasMessageContaining(reason);
    }
}

package io.qonnect.client.changes.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnconnectedClusterWarningTest {
    private final ApplicationSpec shop = ApplicationReader.read("""
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [
              {name: web, manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {url: 'http://api:80'}}]},
              {name: api, manifests: [{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: api}, ports: [{port: 80}]}}]}]}}
            """.getBytes(StandardCharsets.UTF_8))
            .orElseThrow()
            .spec();

    @ParameterizedTest
    @CsvSource({"VALUES,, true", "SERVICE, other, true", "SERVICE, flat, false"})
    void warnsUnlessAllAllowedClustersReachEachOther(
            ConnectivityDriverType driver, @Nullable String network, boolean warns) {
        assertThat(UnconnectedClusterWarning.of(
                                shop,
                                List.of(
                                        cluster("a", ConnectivityDriverType.SERVICE, "flat"),
                                        cluster("b", driver, network)))
                        .isPresent())
                .isEqualTo(warns);
    }

    private static ClusterRegistration cluster(String name, ConnectivityDriverType driver, @Nullable String network) {
        return ClusterRegistration.open(name, Tier.cloud, "berlin", null, Map.of(), Map.of())
                .withConnectivity(TestRecords.connectivity(driver, network, null, Map.of()));
    }
}

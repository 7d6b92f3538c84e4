package io.qonnect.demand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncountedPodFinderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        true  | postgresql.cnpg.io/v1        | Cluster     | 'spec': {'instances': 3}
        true  | kafka.strimzi.io/v1          | KafkaBridge | 'spec': {'replicas': 1, 'template': {'pod': {}}}
        true  | argoproj.io/v1alpha1         | Rollout     | 'spec': {'workloadRef': {'name': 'web'}}
        false | argoproj.io/v1alpha1         | Rollout     | 'spec': {'replicas': 0, 'template': {'spec': {'containers': [{}]}}}
        false | keda.sh/v1alpha1             | ScaledJob   | 'spec': {'jobTargetRef': {'template': {'spec': {'containers': [{}]}}}}
        true  | gateway.networking.k8s.io/v1 | Gateway     | 'spec': {}
        false | networking.istio.io/v1       | Gateway     | 'spec': {}
        true  | example.org/v1               | Service     | 'spec': {}
        false | v1                           | Service     | 'spec': {}
        false | camel.apache.org/v1          | Integration | 'spec': {'traits': {'builder': {'strategy': 'pod'}}}
        true  | camel.apache.org/v1          | Integration | 'spec': {'traits': {'builder': {'tasksRequestCPU': ['builder:1']}}}
        true  | camel.apache.org/v1          | Pipe        | 'metadata': {'annotations': {'trait.camel.apache.org/builder.limit-memory': '1Gi'}}
        """)
    void findsObjectsWhosePodsNoManifestDescribes(boolean found, String apiVersion, String kind, String fields)
            throws IOException {
        JsonNode object = Json.mapper()
                .readTree("{'apiVersion': '%s', 'kind': '%s', %s}"
                        .formatted(apiVersion, kind, fields)
                        .replace('\'', '"'));
        assertThat(UncountedPodFinder.objectsAmong(List.of(object, object))).hasSize(found ? 1 : 0);
    }
}

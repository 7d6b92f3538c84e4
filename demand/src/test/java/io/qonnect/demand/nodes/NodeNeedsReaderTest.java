package io.qonnect.demand.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeNeedsReaderTest {
    private static final String TWO_GPUS = "{'resources': {'limits': {'amd.com/gpu': '2'}}}";
    private static final List<NodePool> POOLS = List.of(
            pool("old", 4_000, 0, Map.of("generation", "5")),
            pool("new", 16_000, 0, Map.of("generation", "7", "kubernetes.io/hostname", "big")),
            pool("gpu", 32_000, 8, Map.of()));

    private static NodePool pool(String name, long millicores, int gpus, Map<String, String> labels) {
        return new NodePool(
                name,
                1,
                labels,
                List.of("zone"),
                List.of(),
                new Resources(millicores, 1L << 36, 0, 110),
                gpus,
                Map.of(),
                null);
    }

    private static String deployment(int replicas, String pod) {
        return "{'apiVersion': 'apps/v1', 'kind': 'Deployment', 'spec': {'replicas': " + replicas
                + ", 'template': {'spec': {" + pod + "}}}}";
    }

    private static String required(String terms) {
        return deployment(
                1,
                "'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution': {'nodeSelectorTerms': ["
                        + terms + "]}}}");
    }

    private static String term(String key, String operator, String value) {
        return "{'matchExpressions': [{'key': '%s', 'operator': '%s', 'values': ['%s']}]}"
                .formatted(key, operator, value);
    }

    private static NodeNeedsReader read(long millicores, String... manifests) {
        List<JsonNode> objects = Arrays.stream(manifests)
                .map(json -> Json.tryRead(json.replace('\'', '"').getBytes(UTF_8), JsonNode.class)
                        .orElseThrow())
                .toList();
        return new NodeNeedsReader(ComponentSpec.builder("web", 1, new Resources(millicores, 0, 0, 1))
                .manifests(objects)
                .build());
    }

    private static List<String> pools(long millicores, String... manifests) {
        return read(millicores, manifests).needs().poolsAmong(POOLS).stream()
                .map(NodePool::name)
                .toList();
    }

    @Test
    void countsTheGpusOfAllPods() {
        String cronJob =
                "{'apiVersion': 'batch/v1', 'kind': 'CronJob', 'spec': {'jobTemplate': {'spec': {'parallelism': 9, 'completions': 2, 'template': {'spec': {'containers': ["
                        + TWO_GPUS + "]}}}}}}";
        assertThat(read(0, deployment(3, "'containers': [" + TWO_GPUS + "]"), cronJob)
                        .gpus())
                .isEqualTo(10);
    }

    @Test
    void initContainerReturnsItsGpusButASidecarKeepsThem() {
        assertThat(read(0, deployment(1, "'initContainers': [" + TWO_GPUS + "], 'containers': [" + TWO_GPUS + "]"))
                        .gpus())
                .isEqualTo(2);
        assertThat(read(
                                0,
                                deployment(
                                        1,
                                        "'initContainers': [{'restartPolicy': 'Always', " + TWO_GPUS.substring(1)
                                                + "], 'containers': [" + TWO_GPUS + "]"))
                        .gpus())
                .isEqualTo(4);
    }

    @Test
    void followsRequiredNodeAffinity() {
        assertThat(pools(0, required(term("generation", "Gt", "5")))).containsExactly("new");
        assertThat(pools(0, required(term("generation", "NotIn", "7")))).containsExactly("old");
        assertThat(pools(0, required(term("generation", "Lt", "6") + ", " + term("generation", "In", "7"))))
                .containsExactly("old", "new");
        assertThat(pools(0, required(term("generation", "In", "9")))).isEmpty();
        assertThat(pools(0, deployment(1, "'nodeName': 'big'"))).containsExactly("new");
    }

    @Test
    void labelThatVariesOrIsNotReportedExcludesNoPool() {
        assertThat(pools(0, deployment(1, "'nodeSelector': {'zone': 'a', 'rack': 'b'}")))
                .containsExactly("old", "new");
    }

    @Test
    void largePodIsPricedByTheNodesThatCanHoldIt() {
        assertThat(pools(8_000, deployment(1, ""))).containsExactly("new");
        assertThat(pools(20_000, deployment(1, ""))).containsExactly("gpu");
    }

    @Test
    void eachWorkloadBringsItsPools() {
        assertThat(pools(
                        0,
                        deployment(1, "'nodeSelector': {'generation': '5'}"),
                        deployment(1, "'containers': [" + TWO_GPUS + "]")))
                .containsExactly("old", "gpu");
    }
}

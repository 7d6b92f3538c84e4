package io.qonnect.client.analysis.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.changes.input.NodePriceFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScanPlannerTest {
    private static final String POD =
            "{%s containers: [{name: c, image: web, env: [{name: KEY, value: '%s'}], resources: {requests: {cpu: %d}}}]}";
    private final Map<String, List<String>> objects = new HashMap<>();
    private String cheapPrice = "1 USD/h";
    private String forbidden = "";

    private static JsonNode yaml(String text) {
        return StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }

    private void add(String list, String object) {
        objects.computeIfAbsent(list, none -> new ArrayList<>()).add(object);
    }

    private void deploy(String namespace, String release, String pod) {
        add(
                "dear/deployments",
                "{metadata: {name: web, namespace: %s, annotations: {meta.helm.sh/release-name: '%s'}}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: %s}}}"
                        .formatted(namespace, release, pod));
    }

    private static String pod(int cores, String more) {
        return POD.formatted(more, "hush", cores);
    }

    private ScanReport scan() {
        List<ScannedCluster> clusters = Stream.of("dear", "cheap")
                .map(name -> {
                    add(
                            name + "/nodes",
                            "{metadata: {name: one}, status: {conditions: [{type: Ready, status: 'True'}], allocatable: {cpu: 4, memory: 16Gi, pods: 110}}}");
                    return new ScannedCluster(name, (path, receiver) -> {
                        String list = name + path.substring(path.lastIndexOf('/'));
                        objects.getOrDefault(list, List.of()).forEach(object -> receiver.accept(yaml(object)));
                        return !list.equals(forbidden);
                    });
                })
                .toList();
        return ScanPlanner.plan(
                clusters,
                Map.of("dear", Map.of("other", "2 USD/h"), "cheap", Map.of("other", cheapPrice)),
                null,
                Instant.EPOCH);
    }

    @Test
    void givesRoomOnceAndToTheLargestGain() {
        deploy("shop", "", pod(2, ""));
        deploy("shop", "cart", pod(3, ""));
        ScanReport report = scan();
        assertThat(report.rows())
                .extracting(row -> row.name() + ">" + row.other())
                .containsExactly("shop/cart>cheap", "shop>null");
        assertThat(report.saved().money().get("USD")).isCloseTo(730 * 0.75, withinPercentage(0.1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    shop | volumes: [{name: v, persistentVolumeClaim: {claimName: files}}], | PVC files
    shop | hostNetwork: true, | refused: hostNetwork
    kube-system | '' | refused: namespace
    """)
    void whatIsPinnedSavesNothing(String namespace, String more, String pin) {
        deploy(namespace, "", pod(1, more));
        ScanReport report = scan();
        assertThat(report.rows().get(0).pins()).containsExactly(pin);
        assertThat(report.saved().hasAmount()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1 EUR/h, ''", "2 USD/h, ''", "3 USD/h, ''", "1 USD/h, cheap/pods"})
    void movesOnlyForAKnownGainIntoKnownRoom(String price, String unread) {
        cheapPrice = price;
        forbidden = unread;
        deploy("shop", "", pod(1, ""));
        assertThat(scan().rows().get(0).moves()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"Running, 0, false", "Running, -5, false", "Succeeded, 0, true"})
    void runningPodsKeepTheirRoom(String phase, int priority, boolean moves) {
        add(
                "cheap/pods",
                "{metadata: {namespace: logs, ownerReferences: [{kind: DaemonSet}]}, status: {phase: %s}, spec: %s}"
                        .formatted(phase, pod(3, "nodeName: one, priority: " + priority + ",")));
        deploy("shop", "", pod(2, ""));
        assertThat(scan().rows().get(0).moves()).isEqualTo(moves);
    }

    @Test
    void readsItsOwnPriceFile(@TempDir Path folder) throws IOException {
        String context = "arn:aws:eks:eu-west-3:1:cluster/a #b";
        String template =
                NodePriceFile.template(Map.of(context, List.of("m5.xlarge", "m5.xlarge/spot"), "empty", List.of()));
        Path file = Files.writeString(
                folder.resolve("prices.yaml"),
                "\uFEFF" + template.replace("spot\":", "spot\": $0.07/h").replace("\n", "\r\n"));
        assertThat(NodePriceFile.read(file).get(context)).containsOnlyKeys("m5.xlarge/spot");
        Files.writeString(file, "eks:\n  m5.xlarge: 0.2");
        assertThatThrownBy(() -> NodePriceFile.read(file))
                .hasMessageContainingAll("prices.yaml, line 2", "with its unit");
    }
}

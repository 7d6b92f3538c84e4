package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scans the {@link DifferingClusters}, with GPU, spot and ordinary nodes added. Time and memory are only printed. */
@NeedsTools
@Tag("slow")
class ScanIT {
    private static final String DEPLOYMENT =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {%2$s, selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: {%3$s}}}}";
    private static final String POD =
            "containers: [{name: c, image: web, env: [{name: KEY, value: hush-hush}], resources: {limits: {%s}}}]";
    private static final Map<String, String> PODS = Map.of(
            "web",
            POD.formatted("cpu: 500m, memory: 1Gi"),
            "batch",
            "nodeSelector: {eks.amazonaws.com/capacityType: SPOT}, " + POD.formatted("cpu: 100m, memory: 4Gi"),
            "model",
            "tolerations: [{operator: Exists}], " + POD.formatted("cpu: 1, memory: 2Gi, nvidia.com/gpu: 1"));
    private static final Map<String, Double> PRICES =
            Map.of("m5.xlarge", 0.2, "m5.xlarge/spot", 0.07, "g5.12xlarge", 5.0, "t3.small", 0.02, "k3s", 0.05);

    @TempDir
    Path folder;

    @Test
    void readsOnlyAndAgreesWithWhatIf() throws IOException {
        assumeTrue(DifferingClusters.isBuilt() || System.getenv("CI") != null, "run .ci/differing-clusters first");
        try (Federation federation = Federation.start(
                Operator.simulated(folder, 1)
                        .withClusterKind(ClusterKind.kube)
                        .withKube(KubeOptions.TEST.withAudit())
                        .withoutAgents()
                        .withCloudEstimates(true),
                Distribution.find(),
                ProgressListener.SILENT)) {
            new DifferingClusters(federation, folder);
            KubeCluster dear = addNodes(federation, DifferingClusters.K3S, "eu-central-1");
            KubeCluster cheap = addNodes(federation, DifferingClusters.EKS, "eu-north-1");
            List<KubeCluster> clusters = List.of(dear, cheap, (KubeCluster) federation.member(DifferingClusters.FULL));
            for (Map.Entry<String, String> pod : PODS.entrySet()) {
                Path file = Files.writeString(
                        folder.resolve(pod.getKey() + ".yaml"),
                        "---\n" + DEPLOYMENT.formatted("app", "replicas: 2", pod.getValue()));
                Shell.run(
                        dear.kubeconfig(),
                        "kubectl create ns %1$s; kubectl label ns %1$s qonnect.io/applications=allowed; kubectl -n %1$s apply -f %2$s"
                                .formatted(pod.getKey(), file));
            }
            Path kubeconfig = auditedKubeconfig(clusters);
            Path prices = folder.resolve("prices.yaml");
            Shell.run(kubeconfig, "./qonnect scan --prices " + prices);
            assertThat(prices).content().contains(PRICES.keySet());
            Files.write(prices, Json.bytes(Map.of(dear.name(), prices(2), cheap.name(), prices(1))));
            System.out.println(Shell.run(kubeconfig, "./qonnect scan --prices " + prices));
            JsonNode scan = parse(Shell.run(kubeconfig, "./qonnect scan -o json --prices " + prices));

            assertThat(scan.toString()).doesNotContain("hush");
            for (KubeCluster cluster : clusters) {
                assertThat(requests(cluster))
                        .containsOnly(
                                "list nodes",
                                "list pods",
                                "list deployments",
                                "list statefulsets",
                                "list priorityclasses",
                                "list runtimeclasses");
            }
            assertWhatIfAgrees(federation, scan);
            measure(cheap, kubeconfig, 0, 1_000);
            measure(cheap, kubeconfig, 1_000, 10_000);
        }
    }

    private KubeCluster addNodes(Federation federation, String name, String region) {
        KubeCluster cluster = (KubeCluster) federation.member(name);
        Shell.run(cluster.kubeconfig(), "kubectl label nodes --all " + NodeLabels.REGION + "=" + region);
        String other =
                "{metadata: {name: %s, labels: {topology.kubernetes.io/region: %s, node.kubernetes.io/instance-type: %s, eks.amazonaws.com/capacityType: %s}}, spec: {%s}, status: {allocatable: {pods: 110, %s}}}";
        cluster.view()
                .create(
                        ApiResource.NODES,
                        null,
                        parse(other.formatted("spot", region, "m5.xlarge", "SPOT", "", "cpu: 4, memory: 16Gi")));
        cluster.view()
                .create(
                        ApiResource.NODES,
                        null,
                        parse(other.formatted(
                                "gpu",
                                region,
                                "g5.12xlarge",
                                "ON_DEMAND",
                                "taints: [{key: ml, effect: NoSchedule}]",
                                "cpu: 48, memory: 192Gi, nvidia.com/gpu: 4")));
        cluster.view()
                .create(
                        ApiResource.NODES,
                        null,
                        parse(other.formatted("plain", region, "m5.xlarge", "ON_DEMAND", "", "cpu: 4, memory: 16Gi")));
        Operator.eventually(() -> assertThat(cluster.view().list(ApiResource.NODES, null, null))
                .noneMatch(one -> one.path("spec").toString().contains("not-ready")));
        return cluster;
    }

    /** Returns contexts whose user may do everything, so that only the audit log shows what a scan does. */
    private Path auditedKubeconfig(List<KubeCluster> clusters) throws IOException {
        JsonNode config = Kubeconfigs.merge(clusters);
        for (int i = 0; i < clusters.size(); i++) {
            String token = Shell.run(
                    clusters.get(i).kubeconfig(),
                    "kubectl create sa audited >&2; kubectl create clusterrolebinding audited --clusterrole cluster-admin --serviceaccount default:audited >&2; kubectl create token audited");
            config.withObject("/users/" + i).putObject("user").put("token", token.strip());
        }
        return Files.write(folder.resolve("contexts"), Json.bytes(config));
    }

    private static List<String> requests(KubeCluster cluster) throws IOException {
        return Files.readAllLines(cluster.auditLog()).stream()
                .filter(line -> line.contains("\"username\":\"system:serviceaccount:default:audited\""))
                .map(ScanIT::parse)
                .filter(event -> event.has("objectRef"))
                .map(event -> event.path("verb").asText() + " "
                        + event.at("/objectRef/resource").asText())
                .toList();
    }

    private static Map<String, String> prices(int factor) {
        return PRICES.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, price -> factor * price.getValue() + " USD/h"));
    }

    private void assertWhatIfAgrees(Federation federation, JsonNode scan) {
        Operator operator = new Operator(federation.bootstrapServers());
        Map.of(DifferingClusters.K3S, 2, DifferingClusters.EKS, 1)
                .forEach((cluster, factor) -> prices(factor)
                        .forEach((type, price) ->
                                operator.run("set", "cluster", cluster, "price/" + type + "=" + price)));
        operator.run("set", "cluster", DifferingClusters.FULL, "price=1000 USD/h");
        operator.awaitClusters(3);
        List<String> question = new ArrayList<>(List.of("whatif", "--drain", DifferingClusters.K3S, "-o", "json"));
        for (String name : PODS.keySet()) {
            operator.run(
                    "publish",
                    "-f",
                    folder.resolve(name + ".yaml").toString(),
                    "--name",
                    name,
                    "--adopt",
                    "--cluster",
                    DifferingClusters.K3S,
                    "--weight",
                    "cost=1",
                    "--wait");
            question.addAll(List.of("--no-affinity", name));
        }
        JsonNode answer = parse(operator.run(question.toArray(String[]::new)));
        System.out.println(answer + "\n" + scan);
        assertThat(answer.path("moves").findValuesAsText("to"))
                .hasSize(PODS.size())
                .isEqualTo(scan.findValuesAsText("other"));
        List<JsonNode> adopted = scan.path("rows")
                .valueStream()
                .filter(row -> PODS.containsKey(row.path("name").asText()))
                .toList();
        // K3s' instance type names no provider, so neither command knows the carbon there
        for (String unit : List.of("/money/USD", "/wattHours", "/grams")) {
            assertThat(answer.at("/after" + unit).asDouble()).isPositive();
            Map.of("/before", "/here", "/after", "/there")
                    .forEach((when, where) -> assertThat(answer.at(when + unit).asDouble() * 730)
                            .as(when + unit)
                            .isCloseTo(
                                    adopted.stream()
                                            .mapToDouble(
                                                    row -> row.at(where + unit).asDouble())
                                            .sum(),
                                    withinPercentage(2)));
        }
    }

    /** Adds pods that no scheduler takes, and a paused Deployment of a release of its own for every ten. */
    private void measure(KubeCluster cluster, Path kubeconfig, int from, int to) throws IOException {
        String spec = "schedulerName: none, " + PODS.get("web");
        for (int i = from; i < to; i++) {
            cluster.view()
                    .create(ApiResource.PODS, "default", parse("{metadata: {name: p" + i + "}, spec: {" + spec + "}}"));
            if (i % 10 == 0) {
                JsonNode deployment = parse(DEPLOYMENT.formatted("d" + i, "paused: true", spec));
                deployment.withObject("/metadata/annotations").put("meta.helm.sh/release-name", "r" + i);
                cluster.view().create(ApiResource.DEPLOYMENTS, "default", deployment);
            }
        }
        Path output = folder.resolve("scan.txt");
        System.out.println(to + " pods: "
                + Shell.run(
                                kubeconfig,
                                "./qonnect scan >" + output
                                        + " & while now=$(grep -s VmHWM /proc/$!/status); do peak=$now; sleep 0.1; done; wait $!; echo $SECONDS s, $peak, load $(cat /proc/loadavg)")
                        .strip());
        assertThat(output).content().contains("A month of " + (to / 10 + 2 + PODS.size()) + " workloads");
    }

    private static JsonNode parse(String text) {
        return StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}

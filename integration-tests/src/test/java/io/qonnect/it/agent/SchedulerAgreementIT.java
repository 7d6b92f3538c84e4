package io.qonnect.it.agent;

import static io.qonnect.it.agent.RandomSchedulingCase.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.kubernetes.ClusterClassReader;
import io.qonnect.agent.kubernetes.KubeMemberClusterApi;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.views.KubeObjectViewMapper;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.fields.NameMapping;
import io.qonnect.demand.nodes.NodeReportFactory;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.demand.nodes.PodSet;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.report.ClusterCapacityCalculator;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.planner.capacity.Fit;
import io.qonnect.planner.capacity.FitFixture;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares "starts now" with a real kube-scheduler, for ten random components in each of 100 random clusters. The prediction uses the agent's
 * reports. {@code -Dqonnect.seed} draws other cases.
 */
@NeedsTools
@Tag("slow")
class SchedulerAgreementIT {
    private static final int CLUSTERS = 100;
    private static final int COMPONENTS = 10;
    private static final String NAMESPACE = "default";

    private final RandomSchedulingCase random = new RandomSchedulingCase(Long.getLong("qonnect.seed", 1));
    private final List<Outcome> outcomes = new ArrayList<>();
    private Etcd etcd;
    private KubeCluster cluster;
    private ClusterApiClient api;
    private ClusterClasses classes;
    private int names;

    /** The verdict of the scheduler, beside the answers by nodes and by the totals that Score uses. */
    private record Outcome(boolean started, boolean byNodes, boolean byTotals) {}

    @Test
    void predictsWhichPodsStartNow() {
        for (int i = 0; i < CLUSTERS; i++) {
            List<NodeReport> nodes = replaceNodes();
            IntStream.range(0, COMPONENTS).forEach(any -> outcomes.add(tryComponent(nodes)));
        }

        print("nodes", Outcome::byNodes);
        print("totals", Outcome::byTotals);
        assertThat(count(Outcome::started)).isBetween(outcomes.size() / 4L, outcomes.size() * 3L / 4);
        assertThat(count(outcome -> outcome.started() != outcome.byNodes())).isLessThanOrEqualTo(outcomes.size() / 100);
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (etcd != null) {
            etcd.close();
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException, ApiFailure {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        etcd = Etcd.start("etcd", tools.etcd(), folder.resolve("etcd"), Etcd.Options.TEST);
        cluster = KubeCluster.start(
                "one",
                0,
                new NodeSpec("worker", "1", "1", "1", Map.of()),
                etcd.endpoint(),
                tools,
                folder.resolve("one"),
                KubeOptions.TEST);
        api = cluster.view();
        patiently()
                .until(() -> api.get(ApiResource.SERVICE_ACCOUNTS, NAMESPACE, "default")
                        .isPresent());
        // controllers and kubelets would change nodes and pods between the prediction and its check
        cluster.processes().stream()
                .filter(process -> process.name().matches(".*(controller-manager|kwok)"))
                .forEach(ChildProcess::kill);
        ApiResource priorities = new ApiResource("scheduling.k8s.io/v1", "priorityclasses");
        api.create(priorities, null, yaml("{metadata: {name: high}, value: 1000}"));
        api.create(priorities, null, yaml("{metadata: {name: low}, value: -10}"));
        api.create(
                new ApiResource("node.k8s.io/v1", "runtimeclasses"),
                null,
                yaml(
                        "{metadata: {name: sandbox}, handler: kata, overhead: {podFixed: {cpu: 500m}}, scheduling: {nodeSelector: {kubernetes.io/arch: amd64}, tolerations: [{key: ml}]}}"));
        classes = ClusterClasses.of(new ClusterClassReader(
                        new KubeMemberClusterApi(
                                KubeClients.of(cluster.kubeconfig()).calls()),
                        NameMapping.NONE)
                .addTo(TestRecords.servedApi("", Map.of())));
    }

    private List<NodeReport> replaceNodes() {
        api.list(ApiResource.NODES, null, null).forEach(node -> api.delete(ApiResource.NODES, null, nameOf(node)));
        List<JsonNode> nodes = new ArrayList<>();
        ObservedCluster observed = new ObservedCluster(Clock.systemUTC());
        for (int left = 1 + random.upTo(4); left > 0; left--) {
            String name = "node-" + ++names;
            ObjectNode node = random.node(name);
            api.create(ApiResource.NODES, null, node);
            // the API server taints every new node as not ready
            nodes.add(api.patch(ApiResource.NODES, null, name, node.retain("spec")));
            IntStream.range(1, random.upTo(3))
                    .forEach(any -> observed.pod(KubeObjectViewMapper.pod(createPod(random.resident(name)))));
        }
        awaitSchedulerCache();
        return nodes.stream()
                .map(node -> NodeReportFactory.of(
                        NodeView.of(node),
                        observed.requestedOn(node.at("/metadata/name").asText()),
                        OptionalDouble.empty(),
                        Instant.EPOCH))
                .toList();
    }

    /** Fills a last node that has room for one pod. The scheduler has then seen all earlier changes of nodes and pods. */
    private void awaitSchedulerCache() {
        String name = "last-" + ++names;
        api.create(
                ApiResource.NODES,
                null,
                yaml("{metadata: {name: %1$s, labels: {name: %1$s}}, status: {allocatable: {pods: 1}}}"
                        .formatted(name)));
        JsonNode pod = createPod(yaml(
                "{nodeSelector: {name: %s}, tolerations: [{operator: Exists}], containers: [{name: main, image: web}]}"
                        .formatted(name)));
        patiently().until(() -> isBound(read(pod)));
    }

    private Outcome tryComponent(List<NodeReport> nodes) {
        String priority = random.priority();
        String[] workloads = IntStream.range(0, random.upTo(2))
                .mapToObj(i -> random.deployment("web-" + i, priority))
                .toArray(String[]::new);
        ComponentSpec component = FitFixture.application("shop", "", workloads)
                .spec()
                .components()
                .get(0);
        Fit fit = FreeCapacity.of(nodes, null, classes).fit(PodSet.of(component));

        List<JsonNode> pods = new ArrayList<>();
        for (JsonNode workload : component.manifests()) {
            IntStream.range(0, workload.at("/spec/replicas").asInt())
                    .forEach(any -> pods.add(createPod(workload.at("/spec/template/spec"))));
        }
        // a pod that is deleted while the scheduler binds it would keep its room into the next case
        List<JsonNode> judged = pods.stream()
                .map(pod -> patiently()
                        .until(
                                () -> read(pod),
                                now -> !now.at("/status/conditions").isEmpty()))
                .toList();
        boolean started = judged.stream().allMatch(SchedulerAgreementIT::isBound);
        pods.forEach(pod -> api.delete(ApiResource.PODS, NAMESPACE, nameOf(pod)));

        if (started != fit.equals(Fit.NOW)) {
            System.out.printf(
                    "case %d: started=%s, but %s for %s%n", outcomes.size(), started, fit, List.of(workloads));
        }
        Capacity totals = ClusterCapacityCalculator.of(ClusterCapacityCalculator.usableNodes(nodes), null);
        return new Outcome(
                started,
                fit.equals(Fit.NOW),
                component.totalRequest().fitsIn(totals.free())
                        && component.onOneNode().fitsIn(totals.largestNodeFree()));
    }

    private JsonNode createPod(JsonNode spec) {
        return api.create(
                ApiResource.PODS,
                NAMESPACE,
                yaml("{metadata: {name: pod-" + ++names + "}}").set("spec", spec));
    }

    private JsonNode read(JsonNode pod) {
        return api.get(ApiResource.PODS, NAMESPACE, nameOf(pod)).orElseThrow();
    }

    private static boolean isBound(JsonNode pod) {
        return pod.path("spec").has("nodeName");
    }

    private static String nameOf(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    private static ConditionFactory patiently() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20));
    }

    private long count(Predicate<Outcome> test) {
        return outcomes.stream().filter(test).count();
    }

    private void print(String method, Predicate<Outcome> answer) {
        System.out.printf(
                "by %s: %d wrong yes and %d wrong no among %d cases, of which %d started%n",
                method,
                count(answer.and(one -> !one.started())),
                count(answer.negate().and(Outcome::started)),
                outcomes.size(),
                count(Outcome::started));
    }
}

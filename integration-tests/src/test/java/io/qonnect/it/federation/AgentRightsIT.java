package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.it.agent.LeastRights;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.KubeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs an agent with exactly the rights that {@code qonnect rbac} prints. */
@OnFleet
@Tag("slow")
class AgentRightsIT {
    private static final String CLUSTER = "cloud-cost";
    private static final ApiResource RULES_REVIEWS =
            new ApiResource("authorization.k8s.io/v1", "selfsubjectrulesreviews");

    /** API groups that every service account may use. */
    private static final List<String> RIGHTS_OF_EVERYONE =
            List.of("authorization.k8s.io/", "authentication.k8s.io/", "certificates.k8s.io/");

    private final Fleet fleet = Fleet.shared();
    private final KubeCluster member = (KubeCluster) fleet.federation().member(CLUSTER);

    @Test
    void printedRightsSuffice() throws IOException {
        Path kubeconfig = member.agentKubeconfig();
        String before = Files.readString(kubeconfig);
        Files.writeString(kubeconfig, LeastRights.only(member.view(), kubeconfig));
        try {
            assertThat(canI(ClusterApiClient.of(kubeconfig))).isEqualTo("""
                * *: list
                /configmaps: create delete get list patch update watch
                /events: create list patch
                /limitranges: create delete get list patch
                /namespaces: create delete get
                /nodes: list watch
                /persistentvolumeclaims: create delete get list patch watch
                /pods: delete get list watch
                /pods/log: get
                /resourcequotas: create delete get list patch
                /secrets: create delete get list patch watch
                /serviceaccounts: create delete get list patch watch
                /services: create delete get list patch watch
                apps/daemonsets: create delete get list patch watch
                apps/deployments: create delete get list patch watch
                apps/replicasets: list watch
                apps/statefulsets: create delete get list patch watch
                autoscaling/horizontalpodautoscalers: create delete get list patch watch
                batch/cronjobs: create delete get list patch watch
                batch/cronjobs/status: patch
                batch/jobs: create delete get list patch watch
                camel.apache.org/integrationkits: get list
                camel.apache.org/integrationplatforms: get list
                camel.apache.org/integrations: create delete get list patch watch
                camel.apache.org/kamelets: create delete get list patch watch
                camel.apache.org/pipes: create delete get list patch watch
                coordination.k8s.io/leases: create delete get list patch update watch
                discovery.k8s.io/endpointslices: delete get
                events.k8s.io/events: create patch
                gateway.networking.k8s.io/gateways: delete get
                gateway.networking.k8s.io/grpcroutes: delete get
                gateway.networking.k8s.io/httproutes: delete get
                keda.sh/scaledobjects: get patch
                multicluster.x-k8s.io/serviceexports: delete get
                net.gke.io/serviceexports: delete get
                networking.istio.io/destinationrules: delete get
                networking.istio.io/virtualservices: delete get
                networking.istio.io/workloadentries: delete get
                networking.k8s.io/ingresses: create delete get list patch watch
                networking.k8s.io/networkpolicies: create delete get list patch watch
                policy/poddisruptionbudgets: create delete get list patch watch
                rbac.authorization.k8s.io/clusterroles: get
                rbac.authorization.k8s.io/rolebindings: create delete get list patch watch
                rbac.authorization.k8s.io/roles: create delete get list patch watch
                storage.k8s.io/storageclasses: list
                """);
            fleet.federation().agent(CLUSTER).restart();
            App app = App.named("least-rights").component("web", "cloud").on(CLUSTER);
            fleet.publish(app);
            fleet.awaitPlaced(app.name(), Map.of("web", CLUSTER));
            fleet.publish(app.image("2"));
            await().atMost(Fleet.PATIENCE).until(() -> image(app).endsWith(":2"));
            fleet.awaitPlaced(app.name(), Map.of("web", CLUSTER));

            fleet.delete(app.name());
            fleet.awaitNothingLeft(app.name());
        } finally {
            Files.writeString(kubeconfig, before);
            fleet.federation().agent(CLUSTER).restart();
        }
    }

    private String image(App app) {
        return member.view()
                .get(ApiResource.DEPLOYMENTS, app.name(), "web")
                .map(d -> d.at("/spec/template/spec/containers/0/image").asText())
                .orElse("");
    }

    /**
     * Returns what {@code kubectl auth can-i --list} shows in the namespace of an application, without the rights that
     * everyone has.
     */
    private static String canI(ClusterApiClient view) {
        ObjectNode question = Json.mapper().createObjectNode();
        question.put("apiVersion", "authorization.k8s.io/v1").put("kind", "SelfSubjectRulesReview");
        question.putObject("spec").put("namespace", "shop");
        Map<String, TreeSet<String>> verbs = new TreeMap<>();
        for (JsonNode rule : view.create(RULES_REVIEWS, null, question).at("/status/resourceRules")) {
            for (JsonNode group : rule.path("apiGroups")) {
                for (JsonNode resource : rule.path("resources")) {
                    String separator = group.asText().equals("*") ? " " : "/";
                    rule.path("verbs")
                            .forEach(v -> verbs.computeIfAbsent(
                                            group.asText() + separator + resource.asText(), k -> new TreeSet<>())
                                    .add(v.asText()));
                }
            }
        }
        verbs.keySet().removeIf(k -> RIGHTS_OF_EVERYONE.stream().anyMatch(k::startsWith));
        return verbs.entrySet().stream()
                .map(e -> e.getKey() + ": " + String.join(" ", e.getValue()) + "\n")
                .collect(Collectors.joining());
    }
}

package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.gateway.Gateway;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.it.chart.Chart;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the chart's roles allow at a gateway and in its hub, with the RBAC of a real API server. */
@NeedsTools
@Tag("slow")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GatewayRolesIT {
    private static final String RBAC = "rbac.authorization.k8s.io/v1";
    private static final String PASSWORD = "made-up-password";
    private static final String APPLICATION = """
   apiVersion: qonnect.io/v1alpha1
   kind: Application
   metadata: {name: till, namespace: shop}
   spec:
     components:
     - name: web
       manifests:
       - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: %s}}
   """.formatted(PASSWORD);

    @TempDir
    Path folder;

    @Test
    void aViewerReadsNoSecretAndEarlierRulesKeepTheirRights() throws Exception {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        NodeSpec node = new NodeSpec("hub", "1", "1Gi", "1Gi", Map.of());
        try (SecuredFederation federation = new SecuredFederation(folder);
                Etcd etcd = Etcd.start("hub-etcd", tools.etcd(), folder.resolve("hub-etcd"), Etcd.Options.TEST);
                KubeCluster hub = KubeCluster.start(
                        "hub", 0, node, etcd.endpoint(), tools, folder.resolve("hub"), KubeOptions.TEST)) {
            FederationTopicInitializer.prepare(
                    federation.users.access(federation.broker.bootstrapServers(), KafkaUsers.ADMIN),
                    List.of(new TestbedClusterSpec(
                                    SecuredFederation.CLUSTER, Tier.edge, TestbedClusterSpec.Profile.energy)
                            .registration()));

            install(hub);
            String viewer = bind(hub, "viewer", "qonnect-viewer");
            String editor = bind(hub, "editor", "qonnect-editor");
            String earlierViewer = bind(hub, "earlier-viewer", role(hub, "lists", "[list]"));
            String earlierEditor = bind(hub, "earlier-editor", role(hub, "updates", "[list, update]"));

            // each of these bindings is newer than the viewer's, which is therefore in force as well
            for (String token : List.of(editor, earlierViewer, earlierEditor)) {
                await().atMost(Duration.ofMinutes(1))
                        .ignoreException(ApiErrorResponseException.class)
                        .until(() -> resources(hub, token).contains(PASSWORD));
            }
            assertThatThrownBy(() -> resources(hub, viewer))
                    .isInstanceOfSatisfying(
                            ApiErrorResponseException.class,
                            refusal -> assertThat(refusal.status()).isEqualTo(403));
            assertThat(List.of("get", "watch", "update")).noneMatch(verb -> may(hub, viewer, verb));
            assertThat(may(hub, editor, "update")).isTrue();

            try (Gateway gateway = federation.startGateway(settings(hub))) {
                assertThat(List.of(editor, earlierEditor))
                        .allSatisfy(token -> assertThat(publish(gateway, token)).isEqualTo(202));
                for (String token : List.of(viewer, earlierViewer)) {
                    GatewayUser user = GatewayUser.withToken(token);
                    // no Intake runs, so whoever may view the namespace learns that the application is missing
                    assertThat(user.status(gateway, "GET", "/applications/shop/till"))
                            .isEqualTo(404);
                    assertThat(publish(gateway, token)).isEqualTo(403);
                    assertThat(user.status(gateway, "GET", "/applications/bank/ledger"))
                            .isEqualTo(403);
                }
            }
        }
    }

    /** Installs the chart with a hub, and creates a resource that has a Secret. */
    private static void install(KubeCluster hub) {
        Chart.CONTROL.install(
                "qonnect",
                "qonnect",
                hub.kubeconfig(),
                Map.of(
                        "kafka.bootstrapServers",
                        "kafka:9092",
                        "etcd.endpoints",
                        "http://etcd:2379",
                        "image.repository",
                        "registry.example.org/qonnect-control",
                        "gateway.login",
                        "kubernetes",
                        "hub.enabled",
                        "true"));
        ClusterApiClient api = hub.view();
        // no pod runs here, so nothing would answer the webhooks
        for (String kind : List.of("validatingwebhookconfigurations", "mutatingwebhookconfigurations")) {
            ApiResource webhooks = new ApiResource("admissionregistration.k8s.io/v1", kind);
            api.list(webhooks, null, null)
                    .forEach(webhook -> api.delete(
                            webhooks, null, webhook.at("/metadata/name").asText()));
        }
        api.create(ApiResource.NAMESPACES, null, object("metadata: {name: shop}"));
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(ApiErrorResponseException.class)
                .until(() -> api.create(LocalHubCluster.APPLICATIONS, "shop", object(APPLICATION))
                        .has("spec"));
    }

    /** Creates a ClusterRole with a rule on {@code applications}, as earlier releases documented it, and returns its name. */
    private static String role(KubeCluster hub, String name, String verbs) {
        hub.view()
                .create(
                        new ApiResource(RBAC, "clusterroles"),
                        null,
                        object(
                                "{metadata: {name: %s}, rules: [{apiGroups: [qonnect.io], resources: [applications], verbs: %s}]}"
                                        .formatted(name, verbs)));
        return name;
    }

    /** Binds a new service account of the namespace {@code shop} to a ClusterRole there, and returns its token. */
    private static String bind(KubeCluster hub, String account, String role) {
        hub.view().create(ApiResource.SERVICE_ACCOUNTS, "shop", object("metadata: {name: " + account + "}"));
        hub.view()
                .create(
                        new ApiResource(RBAC, "rolebindings"),
                        "shop",
                        object(
                                "{metadata: {name: %1$s}, roleRef: {kind: ClusterRole, name: %2$s}, subjects: [{kind: ServiceAccount, name: %1$s}]}"
                                        .formatted(account, role)));
        return token(hub, "shop", account);
    }

    private static String token(KubeCluster hub, String namespace, String account) {
        return hub.view()
                .create(
                        new ApiResource("v1", "serviceaccounts/" + account + "/token"),
                        namespace,
                        object("metadata: {name: " + account + "}"))
                .at("/status/token")
                .asText();
    }

    private static String resources(KubeCluster hub, String token) {
        return client(hub, token)
                .list(LocalHubCluster.APPLICATIONS, "shop", null)
                .toString();
    }

    private static boolean may(KubeCluster hub, String token, String verb) {
        return client(hub, token)
                .create(
                        new ApiResource("authorization.k8s.io/v1", "selfsubjectaccessreviews"),
                        null,
                        object(
                                "spec: {resourceAttributes: {group: qonnect.io, resource: applications, namespace: shop, verb: "
                                        + verb + "}}"))
                .at("/status/allowed")
                .asBoolean();
    }

    private static ClusterApiClient client(KubeCluster hub, String token) {
        Kubeconfig admin = Kubeconfig.read(hub.kubeconfig());
        return new ClusterApiClient(admin.cluster(), admin.server(), token, admin.authority());
    }

    private Map<String, String> settings(KubeCluster hub) {
        Kubeconfig admin = Kubeconfig.read(hub.kubeconfig());
        Path token = folder.resolve("gateway-token");
        Folders.write(token, token(hub, "qonnect", "qonnect-gateway"));
        return Map.of(
                LoginFactory.LOGIN,
                "kubernetes",
                "KUBERNETES_SERVICE_HOST",
                "127.0.0.1",
                "KUBERNETES_SERVICE_PORT",
                Integer.toString(URI.create(admin.server()).getPort()),
                "QONNECT_GATEWAY_KUBERNETES_CA",
                admin.authority().toString(),
                "QONNECT_GATEWAY_KUBERNETES_TOKEN_FILE",
                token.toString());
    }

    private static int publish(Gateway gateway, String token) {
        return GatewayUser.withToken(token)
                .send("POST", GatewayUser.url(gateway, "/api/v1/applications"), "application/yaml", APPLICATION)
                .statusCode();
    }

    private static JsonNode object(String yaml) {
        return StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}

package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.gateway.Gateway;
import io.qonnect.gateway.fixture.UserMachine;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.it.chart.Chart;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests complete logins with Keycloak and with a real API server, at gateways whose Kafka user has only the rights that
 * {@code acls} prints.
 */
@NeedsTools
@Tag("slow")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LoginIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String CORDON = "/clusters/" + SecuredFederation.CLUSTER + "/cordon";

    @TempDir
    static Path folder;

    private static SecuredFederation federation;

    @BeforeAll
    static void start() throws Exception {
        federation = new SecuredFederation(folder);
        FederationTopicInitializer.prepare(
                federation.users.access(federation.broker.bootstrapServers(), KafkaUsers.ADMIN),
                List.of(new TestbedClusterSpec(SecuredFederation.CLUSTER, Tier.edge, TestbedClusterSpec.Profile.energy)
                        .registration()));
        federation.awaitReady(federation.startStreams("streams-1", federation.users.clientFile("qonnect-streams")));
    }

    @AfterAll
    static void stop() {
        federation.close();
    }

    private static String file(String name, String text) {
        Folders.write(folder.resolve(name), text);
        return folder.resolve(name).toString();
    }

    /** Checks that a user may publish in one namespace only, is recorded as the author, and sees nothing of another. */
    private static void assertLimited(
            Gateway gateway, GatewayUser user, String name, String own, GatewayUser admin, String other) {
        assertThat(admin.publish(gateway, other)).isEqualTo(202);
        assertThat(user.publish(gateway, own)).isEqualTo(202);
        await().atMost(PATIENCE)
                .until(() -> Stream.of(own, other)
                        .allMatch(namespace ->
                                admin.status(gateway, "GET", "/applications/" + namespace + "/hello/spec") == 200));

        assertThat(user.read(gateway, "/applications/" + own + "/hello")
                        .path("author")
                        .asText())
                .isEqualTo(name);
        assertThat(user.read(gateway, "/applications").path("total").asInt()).isEqualTo(1);
        assertThat(user.status(gateway, "GET", "/applications/" + other + "/hello/spec"))
                .isIn(403, 404);
        assertThat(user.publish(gateway, other)).isEqualTo(403);
        assertThat(user.status(gateway, "POST", CORDON)).isEqualTo(403);
        assertThat(admin.status(gateway, "POST", CORDON)).isEqualTo(202);
        assertThat(new GatewayUser().status(gateway, "GET", "/applications")).isEqualTo(401);
    }

    @Test
    void logsInAtKeycloak() {
        String address = "127.0.0.1:" + PortAllocator.free();
        try (Keycloak keycloak = new Keycloak("http://" + address, folder.resolve("keycloak.log"))) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    LoginFactory.LOGIN,
                    "oidc",
                    LoginFactory.URL,
                    "http://" + address,
                    "QONNECT_GATEWAY_OIDC_ISSUER",
                    keycloak.issuer,
                    "QONNECT_GATEWAY_OIDC_CLIENT_ID",
                    "qonnect",
                    "QONNECT_GATEWAY_OIDC_CLIENT_SECRET_FILE",
                    file("client-secret", keycloak.clientSecret),
                    "QONNECT_GATEWAY_COOKIE_KEY_FILE",
                    file("cookie-key", UUID.randomUUID().toString()),
                    "QONNECT_GATEWAY_GRANTS_FILE",
                    file(
                            "grants.yaml",
                            "grants: [{groups: [shop], change: [shop]}, {groups: [platform], change: ['*'], operate: true}]"),
                    "QONNECT_GATEWAY_ADDRESS",
                    address));
            GatewayUser browser = new GatewayUser();
            String callback;
            try (Gateway first = federation.startGateway(settings)) {
                callback = keycloak.logIn(
                        browser, location(browser.get(GatewayUser.url(first, "/auth/login?next=/clusters"))));
            }
            // a second gateway must be able to finish the login that the first gateway began
            try (Gateway gateway = federation.startGateway(settings)) {
                assertThat(location(browser.get(callback))).isEqualTo("http://" + address + "/clusters");
                assertLimited(
                        gateway,
                        browser,
                        "developer@example.org",
                        "shop",
                        GatewayUser.withToken(keycloak.tokenOf("pipeline")),
                        "bank");
                assertThat(GatewayUser.withToken(keycloak.tokenOf("another")).status(gateway, "GET", "/applications"))
                        .isEqualTo(401);
                UserMachine desk = new UserMachine(Folders.create(folder.resolve("desk")));
                desk.run(
                                line -> {
                                    if (line.contains("/auth/cli/login")) {
                                        GatewayUser own = new GatewayUser();
                                        own.get(location(
                                                own.get(keycloak.logIn(own, location(own.get(line.strip()))))));
                                    }
                                },
                                "login",
                                "http://" + address)
                        .is(0);
                UserMachine server = new UserMachine(Folders.create(folder.resolve("server")));
                server.run(
                                line -> {
                                    if (line.startsWith("Open ")) {
                                        keycloak.confirmDeviceCode(line.split(" ", 3)[1]);
                                    }
                                },
                                "login",
                                "http://" + address,
                                "--device-code")
                        .is(0);
                assertOutlastsTokensUntilLogout(gateway, browser, GatewayUser.withToken(keycloak.tokenOf("pipeline")));
                // their first tokens have expired meanwhile
                assertCommandsLimited(desk, "developer@example.org", "shop", "bank");
                assertThat(server.forward("get", "apps").is(0).out()).contains("shop");
                server.run("logout").is(0);
                server.forward("get", "apps").is(3);
            }
        }
    }

    /** Checks the same as {@link #assertLimited} for the command line of a user who has logged in. */
    private static void assertCommandsLimited(UserMachine machine, String name, String own, String other) {
        assertThat(machine.forward("get", "apps").is(0).out()).contains(own).doesNotContain(other);
        machine.run("publish", "-f", "../examples/hello.yaml", "-n", own, "--adopt")
                .is(0);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(machine.forward("history", own + "/hello")
                                .is(0)
                                .out()
                                .lines())
                        .filteredOn(line -> line.contains(name))
                        .hasSize(2));
        machine.run("publish", "-f", "../examples/hello.yaml", "-n", other).is(3);
        machine.forward("uncordon", SecuredFederation.CLUSTER).is(3);
    }

    private static void assertOutlastsTokensUntilLogout(Gateway gateway, GatewayUser browser, GatewayUser bearer) {
        // wait until the browser's token has expired: the bearer token has the same lifetime and was issued later, so
        // its rejection proves the expiry
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> bearer.status(gateway, "GET", "/applications") == 401);
        assertThat(browser.read(gateway, "/session").path("user").asText()).isEqualTo("developer@example.org");

        GatewayUser copied = browser.copy();
        assertThat(browser.send("POST", GatewayUser.url(gateway, "/auth/logout"), "text/plain", "")
                        .statusCode())
                .isEqualTo(204);
        assertThat(browser.status(gateway, "GET", "/applications")).isEqualTo(401);
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> copied.status(gateway, "GET", "/applications") == 401);
    }

    private static String location(HttpResponse<String> reply) {
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(303);
        return reply.headers().firstValue("Location").orElseThrow();
    }

    @Test
    void logsInWithTokensOfKubernetesAndTheRolesOfTheChart() {
        ExternalToolProvider.Kubernetes tools = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        NodeSpec node = new NodeSpec("worker", "6", "7160844288", "4114046976", Map.of());
        try (Etcd etcd = Etcd.start("hub-etcd", tools.etcd(), folder.resolve("hub-etcd"), Etcd.Options.TEST);
                KubeCluster hub = KubeCluster.start(
                        "hub", 0, node, etcd.endpoint(), tools, folder.resolve("hub"), KubeOptions.TEST)) {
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
                            "gateway.url",
                            "https://qonnect.example.org",
                            "gateway.ingress.enabled",
                            "true",
                            "networkPolicy.enabled",
                            "true"));
            ClusterApiClient api = hub.view();
            api.create(ApiResource.NAMESPACES, null, named("billing"));
            api.create(ApiResource.SERVICE_ACCOUNTS, "billing", named("pipeline"));
            ApiResource bindings = new ApiResource("rbac.authorization.k8s.io/v1", "rolebindings");
            ObjectNode binding = named("editors");
            binding.putObject("roleRef").put("kind", "ClusterRole").put("name", "qonnect-editor");
            binding.putArray("subjects")
                    .addObject()
                    .put("kind", "ServiceAccount")
                    .put("name", "pipeline");
            api.create(bindings, "billing", binding);
            Kubeconfig admin = Kubeconfig.read(hub.kubeconfig());

            try (Gateway gateway = federation.startGateway(Map.of(
                    LoginFactory.LOGIN,
                    "kubernetes",
                    "KUBERNETES_SERVICE_HOST",
                    "127.0.0.1",
                    "KUBERNETES_SERVICE_PORT",
                    Integer.toString(URI.create(admin.server()).getPort()),
                    "QONNECT_GATEWAY_KUBERNETES_CA",
                    admin.authority().toString(),
                    "QONNECT_GATEWAY_KUBERNETES_TOKEN_FILE",
                    file("gateway-token", token(api, "qonnect", "qonnect-gateway"))))) {
                GatewayUser browser = new GatewayUser();
                String body = "{\"token\": \"" + token(api, "billing", "pipeline") + "\"}";
                assertThat(browser.send("POST", GatewayUser.url(gateway, "/auth/token"), "application/json", body)
                                .statusCode())
                        .isEqualTo(204);
                assertLimited(
                        gateway,
                        browser,
                        "system:serviceaccount:billing:pipeline",
                        "billing",
                        GatewayUser.withToken(admin.token()),
                        "payroll");
                assertThat(GatewayUser.withToken("wrong").status(gateway, "GET", "/applications"))
                        .isEqualTo(401);

                UserMachine pipeline = new UserMachine(Folders.create(folder.resolve("pipeline")));
                pipeline.run(
                                "login",
                                GatewayUser.url(gateway, ""),
                                "--token-file",
                                file("pipeline-token", token(api, "billing", "pipeline")))
                        .is(0);
                assertCommandsLimited(pipeline, "system:serviceaccount:billing:pipeline", "billing", "payroll");
                api.delete(bindings, "billing", "editors");
                await().atMost(PATIENCE)
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> browser.status(gateway, "GET", "/applications") == 403);
            }
        }
    }

    private static ObjectNode named(String name) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.putObject("metadata").put("name", name);
        return object;
    }

    private static String token(ClusterApiClient api, String namespace, String account) {
        return api.create(new ApiResource("v1", "serviceaccounts/" + account + "/token"), namespace, named(account))
                .at("/status/token")
                .asText();
    }
}

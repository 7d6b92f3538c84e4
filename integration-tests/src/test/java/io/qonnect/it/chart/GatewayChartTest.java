package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.gateway.kubernetes.AccessReviewClient.Permission;
import io.qonnect.gateway.vertx.Login;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.process.PortAllocator;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the part of the control chart that runs the gateway. */
class GatewayChartTest {
    private static final Map<String, String> KUBERNETES = Map.of("gateway.login", "kubernetes");
    private static final Map<String, String> OIDC = Map.of(
            "gateway.login", "oidc",
            "gateway.url", "https://qonnect.example.org:8443",
            "gateway.oidc.issuer", "https://login.example.org",
            "gateway.oidc.clientId", "qonnect",
            "gateway.oidc.secret", "of-login",
            "gateway.oidc.grants[0].groups[0]", "shop",
            "gateway.oidc.grants[0].change[0]", "shop");

    private static List<JsonNode> render(Map<String, String> login, String... more) {
        Map<String, String> values = new HashMap<>(Map.of(
                "kafka.bootstrapServers", "kafka:9093",
                "etcd.endpoints", "http://etcd:2379",
                "image.repository", "registry.example.org/qonnect-control"));
        values.putAll(login);
        Stream.of(more).map(setting -> setting.split("=", 2)).forEach(setting -> values.put(setting[0], setting[1]));
        return Chart.CONTROL.render("q", "qonnect", values);
    }

    private static String name(JsonNode object) {
        return object.path("kind").asText() + " " + object.at("/metadata/name").asText();
    }

    private static JsonNode object(List<JsonNode> objects, String name) {
        return objects.stream()
                .filter(object -> name(object).equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void isOffWithoutALoginAndRestartsNothingWhenItIsAdded() {
        List<JsonNode> without = render(Map.of());
        assertThat(without.toString()).doesNotContain("gateway");

        assertThat(render(OIDC))
                .containsAll(without)
                .filteredOn(object -> !without.contains(object))
                .extracting(GatewayChartTest::name)
                .containsExactlyInAnyOrder(
                        "ConfigMap q-gateway",
                        "Deployment q-gateway",
                        "Service q-gateway",
                        "PodDisruptionBudget q-gateway");
        assertThatThrownBy(() -> render(Map.of("gateway.login", "none"))).hasMessageContaining("login");
    }

    /**
     * The chart must render the same objects when the gateway's default values are missing, as they are after
     * {@code helm upgrade --reuse-values} from an earlier version.
     */
    @Test
    void rendersTheSameWithoutItsDefaults() {
        assertThat(render(Map.of("gateway", "null"))).isEqualTo(render(Map.of()));
        assertThat(render(
                        KUBERNETES,
                        "gateway.replicas=null",
                        "gateway.resources=null",
                        "gateway.oidc=null",
                        "gateway.kubernetes=null",
                        "gateway.ingress=null"))
                .isEqualTo(render(KUBERNETES));
    }

    @Test
    void givesTheProcessSettingsThatItAccepts(@TempDir Path volumes) throws IOException {
        // the login calls its provider at once, so the test gives it a port of its own
        String issuer = "https://127.0.0.1:" + PortAllocator.free();
        List<JsonNode> objects = render(
                OIDC,
                "gateway.oidc.issuer=" + issuer,
                "gateway.oidc.scopes[0]=email",
                "gateway.oidc.scopes[1]=groups",
                "gateway.oidc.requireVerifiedEmail=true",
                "gateway.oidc.parameters.access_type=offline",
                "gateway.oidc.parameters.prompt=consent select_account",
                "gateway.oidc.extraAudiences[0]=api://qonnect",
                "gateway.oidc.extraIssuers[0]=v1",
                "gateway.oidc.renewAfter=5m",
                "gateway.oidc.maxSession=12h",
                "gateway.oidc.proxy=" + issuer.replace("https", "http"),
                "gateway.trustedProxies[0]=10.244.0.0/16",
                "gateway.trustedProxies[1]=fd00::/8");
        PodSpec pod = new PodSpec(object(objects, "Deployment q-gateway").at("/spec/template/spec"));
        Path login = Files.createDirectories(volumes.resolve("login"));
        Files.writeString(
                login.resolve("grants.yaml"),
                object(objects, "ConfigMap q-gateway").at("/data/grants.yaml").asText());
        for (JsonNode item : pod.spec().at("/volumes/1/projected/sources/1/secret/items")) {
            Files.writeString(login.resolve(item.path("path").asText()), "x".repeat(32));
        }
        List<String> problems = new ArrayList<>();
        Vertx vertx = Vertx.vertx();
        try {
            assertThat(LoginFactory.of(vertx, pod.environment("pod", volumes), false, problems)
                            .method())
                    .isEqualTo(Login.Method.oidc);
        } finally {
            vertx.close().await();
        }

        assertThat(problems).isEmpty();
        assertThat(pod.command()).isEqualTo("qonnect-gateway");
        assertThat(pod.environment("pod", volumes))
                .containsEntry("QONNECT_GATEWAY_OIDC_SCOPES", "email groups")
                .containsEntry("QONNECT_GATEWAY_OIDC_REQUIRE_VERIFIED_EMAIL", "true")
                .containsEntry("QONNECT_GATEWAY_OIDC_PARAMETERS", "access_type=offline&prompt=consent+select_account")
                .containsEntry("QONNECT_GATEWAY_OIDC_EXTRA_AUDIENCES", "api://qonnect")
                .containsEntry("QONNECT_GATEWAY_OIDC_EXTRA_ISSUERS", "v1")
                .containsEntry("QONNECT_GATEWAY_OIDC_RENEW_AFTER", "5m")
                .containsEntry("QONNECT_GATEWAY_OIDC_MAX_SESSION", "12h")
                .containsKey("QONNECT_GATEWAY_OIDC_PROXY")
                .containsEntry("QONNECT_GATEWAY_TRUSTED_PROXIES", "10.244.0.0/16,fd00::/8");
        assertThat(pod.spec().toString()).doesNotContain("serviceAccountToken");
        assertThat(pod.spec().path("serviceAccountName").asText())
                .as("without a name, an upgrade keeps the account that the other login had")
                .isEqualTo("default");
        assertThat(render(OIDC, "gateway.oidc.publicClient=true").toString()).doesNotContain("client-secret");
    }

    @Test
    void letsNginxPassLargeCookiesUnlessTheValuesSayOtherwise() {
        String size = "/metadata/annotations/nginx.ingress.kubernetes.io~1proxy-buffer-size";
        String own = "gateway.ingress.annotations.nginx\\.ingress\\.kubernetes\\.io/proxy-buffer-size=32k";

        assertThat(object(render(OIDC, "gateway.ingress.enabled=true"), "Ingress q-gateway")
                        .at(size)
                        .asText())
                .isEqualTo("16k");
        assertThat(object(render(OIDC, "gateway.ingress.enabled=true", own), "Ingress q-gateway")
                        .at(size)
                        .asText())
                .isEqualTo("32k");
    }

    @Test
    void namesAllMissingValuesAtOnce() {
        assertThatThrownBy(() -> render(Map.of("gateway.login", "oidc"), "kafka.secret=of-control"))
                .hasMessageContainingAll(
                        "gateway.url", "oidc.issuer", "oidc.clientId", "oidc.secret", "oidc.grants", "acls gateway");
        assertThatThrownBy(() -> render(Map.of("gateway.ingress.enabled", "true")))
                .hasMessageContainingAll("gateway.login", "gateway.url");
    }

    @Test
    void keepsCredentialsOfGatewayAndControlApart() {
        List<JsonNode> objects = render(OIDC, "kafka.secret=of-control", "gateway.kafkaSecret=of-gateway");

        assertThat(object(objects, "Deployment q-gateway").toString())
                .contains("of-gateway")
                .doesNotContain("of-control");
        assertThat(object(objects, "Deployment q-lead").toString()).doesNotContain("of-gateway", "of-login");
    }

    @Test
    void restartsTheGatewayWhenGrantsChange() {
        assertThat(object(render(OIDC, "gateway.oidc.grants[0].operate=true"), "Deployment q-gateway"))
                .isNotEqualTo(object(render(OIDC), "Deployment q-gateway"));
    }

    @Test
    void hasRolesWithThePermissionsThatTheGatewayAsksFor() {
        List<JsonNode> objects = render(KUBERNETES);

        Map.of(
                        "viewer",
                        List.of(Permission.VIEW),
                        "editor",
                        List.of(
                                Permission.VIEW,
                                Permission.CHANGE,
                                Permission.LIST_APPLICATIONS,
                                Permission.UPDATE_APPLICATIONS),
                        "operator",
                        List.of(Permission.OPERATE, Permission.UPDATE_CLUSTERS))
                .forEach((role, permissions) -> assertThat(object(objects, "ClusterRole q-" + role)
                                .path("rules")
                                .valueStream()
                                .flatMap(rule -> rule.path("verbs")
                                        .valueStream()
                                        .map(verb ->
                                                verb.asText() + " " + rule.path("resources") + rule.path("apiGroups"))))
                        .containsExactlyInAnyOrderElementsOf(permissions.stream()
                                .map(one -> one.verb() + " " + Json.text(List.of(one.resource()))
                                        + Json.text(List.of(Permission.GROUP)))
                                .toList()));
        assertThat(render(KUBERNETES, "gateway.kubernetes.createRoles=false"))
                .extracting(GatewayChartTest::name)
                .noneMatch(name -> name.startsWith("ClusterRole"));
    }

    @Test
    void opensItsPortBesideThatOfMetrics() {
        List<JsonNode> objects = render(
                OIDC, "gateway.ingress.enabled=true", "networkPolicy.enabled=true", "metrics.podMonitor.enabled=true");

        assertThat(object(objects, "Deployment q-gateway")
                        .at("/spec/template/spec/containers/0/ports")
                        .findValuesAsText("name"))
                .containsExactly("http", "metrics");
        assertThat(object(objects, "NetworkPolicy q-gateway")
                        .at("/spec/ingress/0/ports/0/port")
                        .asText())
                .isEqualTo("http");
        assertThat(List.of("/spec/rules/0/host", "/spec/tls/0/hosts/0"))
                .allSatisfy(path -> assertThat(
                                object(objects, "Ingress q-gateway").at(path).asText())
                        .isEqualTo("qonnect.example.org"));
    }

    @Test
    void definesTenantsAndGivesTeamsNoRightToThem() {
        List<JsonNode> objects = render(KUBERNETES, "hub.enabled=true");

        assertThat(object(objects, "CustomResourceDefinition tenants.qonnect.io")
                        .at("/spec/scope")
                        .asText())
                .isEqualTo("Cluster");
        assertThat(objects)
                .filteredOn(role ->
                        role.path("rules").findValues("resources").toString().contains("\"tenants\""))
                .extracting(GatewayChartTest::name)
                .containsExactlyInAnyOrder("ClusterRole qonnect-q-hub", "ClusterRole q-tenant-admin");
    }

    @Test
    void mirrorsAHubWithEitherLoginAndEitherCertificate() {
        List<JsonNode> own = render(OIDC, "hub.enabled=true");
        List<JsonNode> managed = render(KUBERNETES, "hub.enabled=true", "hub.issuerRef.name=internal");
        String webhook = "ValidatingWebhookConfiguration qonnect-q-webhook";

        assertThat(object(own, "Deployment q-gateway").findValuesAsText("mountPath"))
                .contains(
                        "/etc/qonnect/login", "/var/run/secrets/kubernetes.io/serviceaccount", "/etc/qonnect/webhook");
        assertThat(own)
                .extracting(GatewayChartTest::name)
                .contains("ServiceAccount q-gateway")
                .doesNotContain("ClusterRoleBinding qonnect-q-gateway");
        assertThat(object(own, webhook).findValue("caBundle"))
                .isEqualTo(object(own, "Secret q-webhook").at("/data/ca.crt"));
        assertThat(object(own, "CustomResourceDefinition applications.qonnect.io")
                        .at("/metadata/annotations/helm.sh~1resource-policy")
                        .asText())
                .isEqualTo("keep");
        assertThat(object(managed, "Certificate q-webhook")
                        .at("/spec/dnsNames/0")
                        .asText())
                .isEqualTo("q-gateway.qonnect.svc");
        assertThat(object(managed, webhook).toString())
                .contains("inject-ca-from")
                .doesNotContain("caBundle");
        assertThatThrownBy(() -> render(Map.of(), "hub.enabled=true")).hasMessageContaining("gateway.login is not set");
    }
}

package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Links;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what the charts render and reject, without a cluster. */
class ChartTest {
    private static final List<Chart> ALL = List.of(Chart.AGENT, Chart.CONTROL);
    private static final Map<String, String> MEMBER = Map.of(
            "cluster", "edge-7",
            "kafka.bootstrapServers", "kafka-1:9092,kafka-2:9092",
            "image.repository", "registry.example.org/qonnect-agent");
    private static final Map<String, String> FEDERATION = Map.of(
            "kafka.bootstrapServers", "kafka:9093",
            "etcd.endpoints", "https://etcd-1:2379,https://etcd-2:2379",
            "image.repository", "registry.example.org/qonnect-control");

    /**
     * Kinds that {@code rbac} prints but the chart does not: Helm creates the namespace, and token Secrets are only for
     * processes outside the cluster.
     */
    private static final Set<String> NOT_OF_THE_CHART = Set.of("Namespace", "Secret");

    @Test
    void versionsMatchPom() throws IOException {
        Matcher pom = Pattern.compile("<artifactId>qonnect</artifactId>\\s*<version>([^<]+)</version>")
                .matcher(Files.readString(Path.of("../pom.xml")));
        assertThat(pom.find()).isTrue();
        for (Chart chart : List.of(Chart.AGENT, Chart.CONTROL, Chart.UMBRELLA)) {
            JsonNode about =
                    read(Files.readString(chart.folder().resolve("Chart.yaml"))).get(0);
            assertThat(List.of(
                            about.path("version").asText(),
                            about.path("appVersion").asText()))
                    .as("version and appVersion in " + chart.folder() + "/Chart.yaml")
                    .containsOnly(pom.group(1));
        }
    }

    @Test
    void lintFindsNothing() {
        assertThat(ALL).allSatisfy(chart -> {
            var found = chart.lint();
            assertThat(found.isFailed()).as(found.getMessages().toString()).isFalse();
        });
    }

    @Test
    void agentRightsMatchRbacCommand() throws IOException {
        assertThat(Chart.AGENT.folder().resolve("files/rights.yaml"))
                .as("make it anew: ./qonnect rbac > charts/qonnect-agent/files/rights.yaml")
                .hasContent(AgentRbacManifests.yaml());

        List<JsonNode> printed = read(AgentRbacManifests.yaml()).stream()
                .filter(object -> !NOT_OF_THE_CHART.contains(object.path("kind").asText()))
                .toList();
        assertThat(rights(Map.of("watchdog.enabled", "true"))).containsExactlyInAnyOrderElementsOf(printed);
        assertThat(rights(Map.of()))
                .hasSizeLessThan(printed.size())
                .isSubsetOf(printed)
                .noneMatch(object -> object.toString().contains(AgentRbacManifests.WATCHDOG));
        assertThat(rights(Map.of("rbac.create", "false"))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "VALUES", mode = EnumSource.Mode.EXCLUDE)
    void addsRightsAndProbePortOfDriver(ConnectivityDriverType driver) throws IOException {
        String added = AgentRbacManifests.yaml(driver);
        assertThat(Chart.AGENT.folder().resolve("files/rights-" + driver.id() + ".yaml"))
                .as("make it anew from the end of ./qonnect rbac --connectivity " + driver.id())
                .hasContent(added);

        Map<String, String> values = Map.of("connectivity.driver", driver.id(), "connectivity.expose", "nodes");
        assertThat(rights(values))
                .containsAll(read(added))
                .hasSize(rights(Map.of()).size() + 2);
        assertThat(render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, values))
                .filteredOn(object -> object.at("/metadata/labels").has(Links.EXPORT))
                .extracting(service -> service.at("/spec/type").asText())
                .containsExactly("NodePort");
    }

    @Test
    void addsRightsForCustomResources() {
        String definition = "externalsecrets.external-secrets.io";
        List<JsonNode> added = read(AgentRbacManifests.yaml(List.of(definition)));

        assertThat(added.get(0).at("/rules/0/apiGroups/0").asText()).isEqualTo("external-secrets.io");
        assertThat(rights(Map.of("rbac.customResources[0]", definition))).containsAll(added);
        assertThatThrownBy(() -> rights(Map.of("rbac.customResources[0]", "ExternalSecret")))
                .hasMessageContaining("customResources");
    }

    @Test
    void servesMetricsOnLoopbackUnlessMonitored() {
        assertThat(render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, Map.of())
                        .toString())
                .doesNotContain("METRICS");
        assertThat(render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, Map.of("metrics.enabled", "true"))
                        .toString())
                .contains("127.0.0.1:9464")
                .doesNotContain("livenessProbe");
        assertThat(render(Chart.CONTROL, "qonnect", FEDERATION, Map.of("metrics.podMonitor.enabled", "true"))
                        .toString())
                .contains("0.0.0.0:9464", "PodMonitor", "/livez");
    }

    /**
     * The charts must render even if the values that were added after the first release are missing, as they are with
     * {@code helm upgrade --reuse-values}.
     */
    @Test
    void rendersWithoutNewerValues() {
        Map<String, String> absent = Map.of("metrics", "null", "traces", "null", "networkPolicy", "null");
        assertThat(render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, absent))
                .isEqualTo(render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, Map.of()));
        assertThat(render(Chart.CONTROL, "qonnect", FEDERATION, absent))
                .isEqualTo(render(Chart.CONTROL, "qonnect", FEDERATION, Map.of()));
    }

    @Test
    void opensNoPortWithoutDriver() {
        assertThat(render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, Map.of())
                        .toString())
                .doesNotContain("qonnect-probe", "QONNECT_PROBE_ADDRESS");
    }

    private static List<JsonNode> rights(Map<String, String> more) {
        return render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, more).stream()
                .filter(object -> object.path("apiVersion").asText().startsWith("rbac.")
                        || object.path("kind").asText().equals("ServiceAccount"))
                .peek(object -> ((ObjectNode) object.path("metadata")).remove("labels"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "image.tag, v7, registry.example.org/qonnect-mover:v7",
        "mover.image.tag, v8, registry.example.org/qonnect-mover:v8",
        "image.repository, qonnect-agent, qonnect-mover:v6",
        "mover.image.repository, mirror:5000/restic, mirror:5000/restic:v6"
    })
    void moverImageIsBesideAgentImageUnlessSet(String name, String value, String image) {
        Map<String, String> values = new HashMap<>(MEMBER);
        values.put("image.tag", "v6");
        values.put(name, value);
        assertThat(Chart.AGENT.render("agent", "qonnect-system", values).toString())
                .contains("{\"name\":\"QONNECT_MOVER_IMAGE\",\"value\":\"" + image + "\"}");
    }

    @Test
    void reportsAllMissingValuesAtOnce() {
        assertThatThrownBy(() -> Chart.AGENT.render("agent", "default", Map.of()))
                .hasMessageContaining("Add: --namespace qonnect-system --create-namespace")
                .hasMessageContaining("Add: --set kafka.bootstrapServers=HOST:PORT")
                .hasMessageContaining("add: --set cluster=NAME")
                .hasMessageContaining("add: --set image.repository=REGISTRY/qonnect-agent");
        assertThatThrownBy(() -> Chart.CONTROL.render("qonnect", "default", Map.of()))
                .hasMessageContaining("Add: --set kafka.bootstrapServers=HOST:PORT")
                .hasMessageContaining("Add: --set etcd.endpoints=http://HOST:PORT")
                .hasMessageContaining("add: --set image.repository=REGISTRY/qonnect-control");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster, Edge_7",
        "kafka.bootstrapServers, http://kafka:9092",
        "kafka.server, kafka:9092",
        "profile, slow",
        "watchdog.enabled, perhaps",
        "resources.memory, 1Gi"
    })
    void rejectsInvalidValuesByName(String value, String wrong) {
        String parent = value.contains(".") ? value.substring(0, value.indexOf('.')) : value;
        assertThatThrownBy(() -> render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, Map.of(value, wrong)))
                .hasMessageContaining("schema")
                .hasMessageContaining(parent);
    }

    @Test
    void mountsKafkaSettingsInEveryProcess() {
        Map<String, String> secret = Map.of("kafka.secret", "kafka-client");
        assertThat(Stream.concat(
                        pods(Chart.CONTROL, "qonnect", FEDERATION, secret),
                        pods(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, secret)))
                .hasSize(3)
                .allSatisfy(pod ->
                        assertThat(pod.sourceOf("QONNECT_KAFKA_CONFIG")).isEqualTo("kafka-client client.properties"));
    }

    @Test
    void mountsEtcdCredentialsInLeads() {
        Map<String, String> secrets = Map.of(
                "etcd.caSecret", "etcd-ca",
                "etcd.certSecret", "etcd-client",
                "etcd.userSecret", "etcd-user");
        PodSpec lead = pods(Chart.CONTROL, "qonnect", FEDERATION, secrets)
                .filter(pod -> pod.command().equals("qonnect-lead"))
                .findFirst()
                .orElseThrow();
        assertThat(lead.sourceOf("QONNECT_ETCD_CA")).isEqualTo("etcd-ca ca.crt");
        assertThat(lead.sourceOf("QONNECT_ETCD_CERT")).isEqualTo("etcd-client tls.crt");
        assertThat(lead.sourceOf("QONNECT_ETCD_KEY")).isEqualTo("etcd-client tls.key");
        assertThat(lead.sourceOf("QONNECT_ETCD_USER")).isEqualTo("etcd-user username");
        assertThat(lead.sourceOf("QONNECT_ETCD_PASSWORD_FILE")).isEqualTo("etcd-user password");
    }

    /**
     * Checks that replicas are spread over nodes. The constraints must also allow scheduling on nodes without a zone
     * label, and in a cluster with only one node.
     */
    @Test
    void spreadsReplicasOverNodes() {
        assertThat(deployments()).allSatisfy((name, pod) -> {
            if (name.equals("qonnect-agent")) {
                return; // the agent has only one replica
            }
            assertThat(pod.path("topologySpreadConstraints"))
                    .filteredOn(c -> c.path("topologyKey").asText().equals("kubernetes.io/hostname"))
                    .as(name)
                    .singleElement()
                    .satisfies(c -> {
                        assertThat(c.path("whenUnsatisfiable").asText()).isEqualTo("DoNotSchedule");
                        assertThat(c.path("nodeTaintsPolicy").asText()).isEqualTo("Honor");
                        assertThat(c.path("matchLabelKeys"))
                                .extracting(JsonNode::asText)
                                .contains("pod-template-hash");
                    });
            assertThat(pod.path("topologySpreadConstraints"))
                    .filteredOn(c -> !c.path("topologyKey").asText().equals("kubernetes.io/hostname"))
                    .as("a node without a zone must take pods: " + name)
                    .allSatisfy(c ->
                            assertThat(c.path("whenUnsatisfiable").asText()).isEqualTo("ScheduleAnyway"));
        });
    }

    /**
     * Checks that pods on a lost node are evicted after 10 s. All workloads must be Deployments, because a StatefulSet
     * does not replace the pods of a lost node.
     */
    @Test
    void replacesPodsSoonAfterNodeLoss() {
        assertThat(deployments())
                .containsOnlyKeys("qonnect-lead", "qonnect-streams", "qonnect-agent", "qonnect-watchdog")
                .allSatisfy((name, pod) -> assertThat(pod.path("tolerations"))
                        .as(name)
                        .extracting(t -> t.path("key").asText() + " "
                                + t.path("tolerationSeconds").asInt())
                        .containsExactlyInAnyOrder(
                                "node.kubernetes.io/not-ready 10", "node.kubernetes.io/unreachable 10"));
    }

    @Test
    void keepsTolerationsFromValues() {
        Map<String, String> given = Map.of(
                "tolerations[0].key", "node.kubernetes.io/unreachable",
                "tolerations[0].operator", "Exists",
                "tolerations[0].tolerationSeconds", "90");
        assertThat(Stream.concat(
                        pods(Chart.CONTROL, "qonnect", FEDERATION, given),
                        pods(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, given)))
                .hasSize(3)
                .allSatisfy(pod -> assertThat(pod.spec().path("tolerations"))
                        .extracting(t -> t.path("key").asText() + " "
                                + t.path("tolerationSeconds").asInt())
                        .containsExactlyInAnyOrder(
                                "node.kubernetes.io/not-ready 10", "node.kubernetes.io/unreachable 90"));
    }

    /** Returns the pod spec of each Deployment of both charts, by name. */
    private static Map<String, JsonNode> deployments() {
        Map<String, JsonNode> pods = new HashMap<>();
        Stream.concat(
                        render(Chart.CONTROL, "qonnect", FEDERATION, Map.of()).stream(),
                        render(Chart.AGENT, AgentRbacManifests.NAMESPACE, MEMBER, Map.of("watchdog.enabled", "true"))
                                .stream())
                .filter(object -> object.path("kind").asText().equals("Deployment"))
                .forEach(object -> pods.put(object.at("/metadata/name").asText(), object.at("/spec/template/spec")));
        return pods;
    }

    private static Stream<PodSpec> pods(
            Chart chart, String namespace, Map<String, String> values, Map<String, String> more) {
        return render(chart, namespace, values, more).stream()
                .map(object -> object.at("/spec/template/spec"))
                .filter(JsonNode::isObject)
                .map(PodSpec::new);
    }

    private static List<JsonNode> render(
            Chart chart, String namespace, Map<String, String> values, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(values);
        all.putAll(more);
        return chart.render("qonnect", namespace, all);
    }

    private static List<JsonNode> read(String yaml) {
        return StrictDocumentParser.readAll(yaml.getBytes(StandardCharsets.UTF_8)).orElseThrow().stream()
                .map(LocatedValue::value)
                .toList();
    }
}

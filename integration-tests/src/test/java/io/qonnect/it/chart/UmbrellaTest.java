package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.ApplicationTopicPartitionCount;
import io.qonnect.kb.topic.Topics;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UmbrellaTest {
    private static final Map<String, String> IMAGES = Map.of(
            "control.image.repository",
            "registry.example.org/control",
            "agent.image.repository",
            "registry.example.org/agent");

    private static Chart chart;

    @BeforeAll
    static void assemble(@TempDir Path folder) throws IOException {
        chart = Chart.assembleUmbrella(folder);
    }

    private static List<JsonNode> render(Map<String, String> more) {
        Map<String, String> values = new HashMap<>(IMAGES);
        values.putAll(more);
        return chart.render("qonnect", AgentRbacManifests.NAMESPACE, values);
    }

    private static List<String> objects(Map<String, String> more) {
        return render(more).stream()
                .map(object -> object.path("kind").asText() + " "
                        + object.at("/metadata/name").asText())
                .toList();
    }

    @Test
    void lintFindsNothing() {
        var found = chart.lint();
        assertThat(found.isFailed()).as(found.getMessages().toString()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"kubernetes, true", "'', false"})
    void theConsoleHasAnAccountOnlyIfTheGatewayTakesItsTokens(String login, boolean exists) {
        List<String> objects = objects(Map.of("console.enabled", "true", "control.gateway.login", login));

        assertThat(objects.contains("ServiceAccount qonnect-console")).isEqualTo(exists);
    }

    @Test
    void givesTheNumberOfPartitionsToEveryoneWhoCreatesTopics() {
        List<JsonNode> objects =
                render(Map.of("control.partitions", "24", "kafka.strimzi", "true", "strimzi.topics", "true"));

        assertThat(objects)
                .filteredOn(object -> object.at("/spec/partitions").asInt() > 1)
                .extracting(topic -> topic.at("/metadata/name").asText() + "=" + topic.at("/spec/partitions"))
                .containsExactlyInAnyOrderElementsOf(ApplicationTopicPartitionCount.TOPICS.stream()
                        .map(topic -> topic + "=24")
                        .toList());
        assertThat(objects.stream()
                        .flatMap(object -> object.at("/spec/template/spec/containers/0/env")
                                .valueStream())
                        .filter(variable -> variable.path("name").asText().equals("QONNECT_PARTITIONS"))
                        .map(variable -> variable.path("value").asText()))
                .as("lead, Streams and the Job that joins")
                .containsExactly("24", "24", "24");
    }

    @Test
    void hasAWholeFederation() {
        assertThat(objects(Map.of()))
                .contains(
                        "StatefulSet qonnect-kafka",
                        "StatefulSet qonnect-etcd",
                        "NetworkPolicy qonnect-kafka",
                        "NetworkPolicy qonnect-etcd",
                        "Deployment qonnect-lead",
                        "Deployment qonnect-streams",
                        "Deployment qonnect-agent")
                .anyMatch(object -> object.matches("Job qonnect-join-[0-9a-f]{8}"));
    }

    @Test
    void omitsWhatIsSwitchedOff() {
        assertThat(objects(Map.of("kafka.enabled", "false", "etcd.enabled", "false", "agent.enabled", "false")))
                .isNotEmpty()
                .allMatch(object -> object.endsWith("-lead") || object.endsWith("-streams"));
    }

    @Test
    void namesMissingValueWithItsPrefix() {
        assertThatThrownBy(() -> render(Map.of("control.image.repository", "")))
                .hasMessageContaining("--set control.image.repository=");
    }

    @Test
    void declaresTopicsAndUsersForStrimzi() {
        List<String> objects = objects(Map.of(
                "kafka.strimzi",
                "true",
                "strimzi.topics",
                "true",
                "strimzi.users",
                "true",
                "strimzi.members[0]",
                "edge-7"));
        assertThat(objects)
                .contains("Kafka qonnect", "KafkaUser qonnect-control", "KafkaUser local", "KafkaUser edge-7")
                .containsAll(Stream.of(Topics.shared(), Topics.ofCluster("local"), Topics.ofCluster("edge-7"))
                        .flatMap(List::stream)
                        .map(topic -> "KafkaTopic " + topic.name())
                        .toList())
                .doesNotContain("StatefulSet qonnect-kafka");
    }

    @Test
    void keepsTopicsFromPruning() {
        assertThat(render(Map.of("kafka.strimzi", "true", "strimzi.topics", "true")))
                .filteredOn(object -> object.path("kind").asText().equals("KafkaTopic"))
                .isNotEmpty()
                .allSatisfy(topic -> assertThat(topic.at("/metadata/annotations/argocd.argoproj.io~1sync-options")
                                .asText())
                        .isEqualTo("Prune=false,Delete=false"));
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "false, false, false", "false, true, true"})
    void grantsNothingOnTheKafkaClusterOfOthersUnasked(String own, String asked, boolean granted) {
        List<String> resources = render(Map.of(
                        "kafka.enabled",
                        own,
                        "kafka.strimzi",
                        own,
                        "strimzi.users",
                        "true",
                        "strimzi.brokerSettings",
                        asked))
                .stream()
                .flatMap(object -> object.at("/spec/authorization/acls").findValuesAsText("type").stream())
                .toList();

        assertThat(resources).contains("topic");
        assertThat(resources.contains("cluster")).isEqualTo(granted);
    }

    @Test
    void makesStrimziEnforceUsersAndLeaveNoFinalizers() {
        JsonNode spec = only(
                        "Kafka", Map.of("kafka.strimzi", "true", "strimzi.topics", "true", "strimzi.users", "true"))
                .path("spec");

        assertThat(spec.at("/entityOperator/userOperator").isObject()).isTrue();
        assertThat(spec.at("/kafka/authorization/type").asText()).isEqualTo("simple");
        assertThat(spec.at("/kafka/listeners/1/authentication/type").asText()).isEqualTo("scram-sha-512");
        assertThat(spec.at("/entityOperator/template/topicOperatorContainer/env/0"))
                .hasToString("{\"name\":\"STRIMZI_USE_FINALIZERS\",\"value\":\"false\"}");
        assertThat(only("Kafka", Map.of("kafka.strimzi", "true")).toString())
                .doesNotContain("authorization", "entityOperator");
    }

    /** Uses the installed Helm binary, because the Helm library has no flag for API versions. */
    @Test
    void leavesIdsToOpenShift() throws IOException, InterruptedException {
        assumeThat(Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(folder -> Path.of(folder, "helm")))
                .anyMatch(Files::isExecutable);
        List<String> command = new ArrayList<>(
                List.of("helm", "template", "qonnect", chart.folder().toString()));
        command.addAll(
                List.of("--namespace", AgentRbacManifests.NAMESPACE, "--api-versions", "security.openshift.io/v1"));
        IMAGES.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        Process helm = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String rendered = new String(helm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(helm.waitFor()).isZero();
        assertThat(rendered).contains("runAsNonRoot").doesNotContain("runAsUser", "fsGroup");
        assertThat(only("Job", Map.of())
                        .at("/spec/template/spec/securityContext/runAsUser")
                        .asInt())
                .isEqualTo(1000);
    }

    @Test
    void takesOtherIds() {
        assertThat(only("Job", Map.of("podSecurityContext.runAsUser", "7")).at("/spec/template/spec/securityContext"))
                .hasToString("{\"runAsUser\":7}");
    }

    @Test
    void givesLoadBalancerSettingsToProbeAndJoin() {
        Map<String, String> values = Map.of(
                "agent.connectivity.driver", "service",
                "agent.connectivity.expose", "load-balancer",
                "agent.connectivity.loadBalancer.annotations.scheme", "internal",
                "agent.connectivity.loadBalancer.class", "example.org/private",
                "agent.connectivity.loadBalancer.sourceRanges[0]", "203.0.113.0/24");

        assertThat(only("Job", values).toString())
                .contains(
                        "--load-balancer-annotation=scheme=internal",
                        "--load-balancer-class=example.org/private",
                        "--load-balancer-source-ranges=203.0.113.0/24");
        assertThat(render(values))
                .filteredOn(object -> object.at("/metadata/name").asText().equals("qonnect-probe"))
                .singleElement()
                .satisfies(probe -> {
                    assertThat(probe.at("/metadata/annotations/scheme").asText())
                            .isEqualTo("internal");
                    assertThat(probe.at("/spec/loadBalancerClass").asText()).isEqualTo("example.org/private");
                    assertThat(probe.at("/spec/loadBalancerSourceRanges/0").asText())
                            .isEqualTo("203.0.113.0/24");
                });
    }

    private static JsonNode only(String kind, Map<String, String> values) {
        List<JsonNode> found = render(values).stream()
                .filter(object -> object.path("kind").asText().equals(kind))
                .toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    /** Argo CD renders every upgrade as an installation, and the API server refuses a change of a Job's pod. */
    @Test
    void renamesTheJobThatJoinsWheneverItsPodChanges() {
        assertThat(joinJob(Map.of())).isEqualTo(joinJob(Map.of("control.lead.replicas", "3")));
        assertThat(Stream.of(
                                Map.<String, String>of(),
                                Map.of("control.image.tag", "next"),
                                Map.of("join.tier", "edge"),
                                Map.of("control.kafka.secret", "kafka"))
                        .map(values -> joinJob(values).at("/metadata/name").asText()))
                .doesNotHaveDuplicates();
        assertThat(joinJob(Map.of()).at("/spec/template/spec/containers/0/command"))
                .extracting(JsonNode::asText)
                .contains("--if-absent");
    }

    private static JsonNode joinJob(Map<String, String> values) {
        return render(values).stream()
                .filter(object -> object.path("kind").asText().equals("Job"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void takesWhatPlatformsAskOfPods() {
        Map<String, String> values = new HashMap<>(Map.of(
                "control.serviceAccounts.create",
                "true",
                "control.serviceAccounts.annotations.lead.role",
                "a",
                "agent.serviceAccounts.annotations.agent.role",
                "b",
                "join.enabled",
                "false",
                "control.sealing.enabled",
                "true"));
        Stream.of("kafka", "etcd", "control", "agent")
                .forEach(part -> values.putAll(
                        Map.of(part + ".podLabels.team", "platform", part + ".nodeSelector.pool", "system")));
        Stream.of("kafka", "etcd")
                .forEach(part ->
                        values.putAll(Map.of(part + ".storageClass", "gp3", part + ".serviceAccountName", part)));
        JsonNode all = Json.mapper().valueToTree(render(values));
        assertThat(all.findValues("template"))
                .hasSize(6)
                .allMatch(pod -> pod.at("/metadata/labels").has("team")
                        && pod.at("/spec/nodeSelector").has("pool"));
        assertThat(all.findValuesAsText("serviceAccountName")).hasSize(6).doesNotHaveDuplicates();
        assertThat(all.findValuesAsText("storageClassName")).containsExactly("gp3", "gp3");
        assertThat(all.findValuesAsText("role")).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void anOpenBrokerHasPlainListenersOnlyOnLoopback() {
        String settings = only(
                        "ConfigMap", Map.of("kafka.external.host", "2001:db8::7", "control.kafka.secret", "control"))
                .at("/data/server.properties")
                .asText();
        assertThat(Pattern.compile("(\\w+):PLAINTEXT")
                        .matcher(settings)
                        .results()
                        .map(plain -> plain.group(1)))
                .isNotEmpty()
                .allSatisfy(name ->
                        assertThat(settings).contains(name + "://127.0.0.1:").doesNotContain(name + "://:"));
        assertThat(settings).contains("EXTERNAL://[2001:db8::7]:9095");
    }
}

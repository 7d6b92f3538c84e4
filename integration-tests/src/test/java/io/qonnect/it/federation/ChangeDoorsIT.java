package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.view.FederationView;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.change.ChangeCheck;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends a bad document for each of Intake's checks through the command line, the API, the hub and plain Kafka, and expects the same error code from all. */
@OnFleet
class ChangeDoorsIT {
    private static final String TOKEN = UUID.randomUUID().toString();
    private static final Pattern CODE = Pattern.compile("Error code: ([A-Z_]+)");
    private static final String SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}";

    @TempDir
    static Path folder;

    private static TestHub hub;
    private static ApiClient api;

    /**
     * A document that one check refuses.
     *
     * @param fields the fields of its only component
     * @param preparation makes the namespace ready for the refusal
     */
    record BadChange(String code, String fields, Consumer<String> preparation) {
        String namespace() {
            return "doors-" + code.toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether the change expects an existing application. A hub never expects a generation. */
        boolean expectsExisting() {
            return code.equals(ErrorCodes.GENERATION_CONFLICT);
        }

        @Override
        public String toString() {
            return code;
        }
    }

    /**
     * Returns changes that the reader refuses, whatever the namespace contains. All fit the resource's schema, because
     * a hub's API server refuses other resources itself, without a code.
     */
    static List<BadChange> documents() {
        return List.of(
                withField(ErrorCodes.UNKNOWN_FIELD, "tiers: edge"),
                withField(ErrorCodes.MISSING, "connectivity: [{port: 80}]"),
                withManifest(ErrorCodes.TYPE, "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {v: 1}}}"),
                withField(ErrorCodes.VALUE, "serviceLevel: {latencyP95: 0ms}"),
                withField(ErrorCodes.UNIT, "serviceLevel: {latencyP95: 1s, window: 5 min}"),
                withField(ErrorCodes.FIELD_NOT_ENFORCED, "dependsOn: []"),
                withField(ErrorCodes.SELF_EDGE, "connectivity: [{target: web}]"),
                withField(ErrorCodes.UNKNOWN_COMPONENT, "connectivity: [{target: nobody}]"),
                withManifest(ErrorCodes.KIND_NOT_ALLOWED, "{apiVersion: v1, kind: Node, metadata: {name: mine}}"),
                withManifest(ErrorCodes.NAME, "{apiVersion: v1, kind: ConfigMap, metadata: {name: Not_A_Name}}"),
                withManifest(
                        ErrorCodes.FOREIGN_NAMESPACE,
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: other}}"),
                withManifest(
                        ErrorCodes.RESERVED_LABEL,
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {qonnect.io/mine: x}}}"),
                withManifest(ErrorCodes.DUPLICATE_OBJECT, SETTINGS + ", " + SETTINGS),
                withManifest(
                        ErrorCodes.SUBJECT,
                        "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}, roleRef: {kind: Role, name: a}, subjects: [{kind: Group, name: all}]}"),
                withPodField(ErrorCodes.POD_SECURITY, "hostPID: true"),
                withPodField(ErrorCodes.NOT_EVERYWHERE, "nodeName: worker-7"),
                withPodField(ErrorCodes.QUANTITY, "initContainers: [{name: i, resources: {requests: {cpu: much}}}]"),
                withPodField(
                        ErrorCodes.DUPLICATE_ENTRY, "volumes: [{name: v, emptyDir: {}}, {name: v, emptyDir: {}}]"));
    }

    private static BadChange withField(String code, String field) {
        return new BadChange(code, field + ", " + manifests(SETTINGS), namespace -> {});
    }

    private static BadChange withManifest(String code, String manifest) {
        return new BadChange(code, manifests(manifest), namespace -> {});
    }

    private static BadChange withPodField(String code, String field) {
        return withManifest(
                code,
                "{apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: {template: {spec: {" + field
                        + ", containers: [{name: web, image: 'web:1'}]}}}}");
    }

    /** Returns a change for each code of {@link ChangeCheck}. */
    static List<BadChange> changes() {
        return List.of(
                new BadChange(
                        ErrorCodes.MASKED_SECRET,
                        manifests("{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {word: '***'}}"),
                        namespace -> {}),
                new BadChange(
                        ErrorCodes.OBJECT_OWNED,
                        manifests(SETTINGS),
                        namespace -> existing(namespace, "other", ChangeHeaders.NONE)),
                new BadChange(
                        ErrorCodes.TENANT_CLUSTER,
                        "placement: {clusterAffinity: {clusterNames: [fog-cost]}}, " + manifests(SETTINGS),
                        tenant("--clusters", "edge-energy")),
                new BadChange(
                        ErrorCodes.TENANT_QUOTA,
                        manifests(TestHub.resource("any", "web", "1")
                                        .at("/spec/components/0/manifests/0")
                                        .toString())
                                .replace("\"1Mi\"", "\"2Mi\""),
                        tenant("--memory", "1Mi")),
                new BadChange(
                        ErrorCodes.TENANT_HOST,
                        manifests(
                                "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: bank.example.org}]}}"),
                        tenant("--hosts", "shop.example.org")),
                new BadChange(
                        ErrorCodes.TENANT_OBJECT,
                        manifests(
                                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: ExternalName, externalName: bank.example.org}}"),
                        tenant("--components", "9")),
                new BadChange(
                        ErrorCodes.APPLICATION_OWNED,
                        manifests(SETTINGS),
                        namespace -> existing(namespace, "web", ChangeHeaders.NONE.ownedBy("hub/other"))),
                new BadChange(ErrorCodes.GENERATION_CONFLICT, manifests(SETTINGS), namespace -> {}));
    }

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        hub = new TestHub(folder);
        api = hub.startGateway(Map.of(
                        "QONNECT_GATEWAY_LOGIN",
                        "token",
                        "QONNECT_GATEWAY_TOKEN_FILE",
                        Files.writeString(folder.resolve("token"), TOKEN).toString()))
                .api()
                .bearer(TOKEN);
    }

    @AfterAll
    static void stop() {
        hub.close();
    }

    @Test
    void everyCheckHasACase() {
        assertThat(ChangeCheck.values())
                .allSatisfy(check ->
                        assertThat(changes().stream().map(BadChange::code)).containsAll(check.codes()));
    }

    @ParameterizedTest
    @MethodSource({"documents", "changes"})
    void isRefusedWithTheSameCodeEverywhere(BadChange bad) throws IOException {
        String namespace = bad.namespace();
        hub.createNamespace(namespace);
        bad.preparation().accept(namespace);
        Map<String, Wish> before = hub.applications(namespace);
        JsonNode document = document(namespace, "web", bad.fields());
        try {
            assertThat(byKafka(bad, document)).as("Kafka").isEqualTo(bad.code());
            assertThat(byCommandLine(bad, document)).as("command line").isEqualTo(bad.code());
            assertThat(byCommandLine(bad, document, "--dry-run=server"))
                    .as("dry run")
                    .isEqualTo(bad.code().equals(ErrorCodes.APPLICATION_OWNED) ? "none" : bad.code());
            await().atMost(Fleet.PATIENCE)
                    .untilAsserted(
                            () -> assertThat(byApi(bad, document)).as("API").isEqualTo(bad.code()));
            if (!bad.expectsExisting()) {
                assertThat(byHub(namespace, document)).as("hub").isEqualTo(bad.code());
            }
            assertThat(hub.applications(namespace)).isEqualTo(before);
        } finally {
            hub.delete(namespace, "web");
            hub.awaitGone(namespace, "web");
            hub.end(namespace);
            hub.operator.attempt("delete", "tenant", namespace);
        }
    }

    @Test
    void dryRunOfAResourceFailsForWhatItsTenantForbidsAndNamesNoLimit() {
        hub.createNamespace("doors-dry");
        hub.operator.run("set", "tenant", "doors-dry", "--clusters", "edge-energy");
        JsonNode resource = document(
                "doors-dry", "web", "placement: {clusterAffinity: {clusterNames: [fog-cost]}}, " + manifests(SETTINGS));
        ApiResource dryRun = new ApiResource(ApplicationReader.API_VERSION, "applications?dryRun=All");
        await().atMost(Fleet.PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(() -> hub.api.create(dryRun, "doors-dry", resource))
                        .hasMessageContaining(ErrorCodes.TENANT_CLUSTER)
                        .hasMessageNotContaining("edge-energy"));
        hub.operator.run("delete", "tenant", "doors-dry");
    }

    private static String byKafka(BadChange bad, JsonNode document) {
        long offset =
                send(document, ChangeHeaders.NONE.expecting(bad.expectsExisting() ? ExpectedGeneration.ANY : null));
        FederationView view = new FederationView();
        try (TopicFollower follower =
                new TopicFollower(hub.kafka, Topics.deadLetters(Topics.SPECS)::equals, view::accept)) {
            return await().atMost(Fleet.PATIENCE)
                    .pollInSameThread()
                    .until(
                            () -> {
                                follower.readToEnd();
                                return view.refusedSpec(offset);
                            },
                            Optional::isPresent)
                    .orElseThrow()
                    .code();
        }
    }

    private static String byCommandLine(BadChange bad, JsonNode document, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "publish",
                "-f",
                Files.write(folder.resolve("application.json"), Json.bytes(document))
                        .toString()));
        command.addAll(List.of(options));
        command.addAll(bad.expectsExisting() ? List.of("--if-generation", "any") : List.of());
        Operator.Result result = hub.operator.attempt(command.toArray(String[]::new));
        return result.code() == 0 ? "none" : codeIn(result.err());
    }

    /** Returns the code of the API's refusal. On a busy machine the API may reply before Intake's verdict, and then has none. */
    private static String byApi(BadChange bad, JsonNode document) {
        ApiClient client = bad.expectsExisting() ? api.with("If-Match", "*") : api;
        return client.send("PUT", "/applications/" + bad.namespace() + "/web", document.toString())
                .json()
                .at("/findings/0/code")
                .asText();
    }

    /** Returns the code with which the webhook denies the resource, or else the code in the status of the stored resource. */
    private static String byHub(String namespace, JsonNode document) {
        Throwable denied = catchThrowable(() -> hub.create(document));
        return denied != null
                ? codeIn(String.valueOf(denied.getMessage()))
                : await().atMost(Fleet.PATIENCE)
                        .until(
                                () -> hub.get(namespace, "web")
                                        .at("/status/code")
                                        .asText(),
                                code -> !code.isEmpty());
    }

    private static String codeIn(String text) {
        return CODE.matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse(text);
    }

    private static Consumer<String> tenant(String option, String value) {
        return namespace -> hub.operator.run("set", "tenant", namespace, option, value);
    }

    private static void existing(String namespace, String name, ChangeHeaders headers) {
        send(document(namespace, name, manifests(SETTINGS)), headers);
    }

    private static long send(JsonNode document, ChangeHeaders headers) {
        try (RecordSender sender = new RecordSender(hub.kafka)) {
            String key = document.at("/metadata/namespace").asText() + "/"
                    + document.at("/metadata/name").asText();
            return sender.send(Topics.SPECS, RecordSender.SPEC, key, Json.bytes(document), headers)
                    .offset();
        }
    }

    private static String manifests(String manifest) {
        return "manifests: [" + manifest + "]";
    }

    private static JsonNode document(String namespace, String name, String fields) {
        return TestHub.yaml("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: " + name
                + ", namespace: " + namespace + "}, spec: {components: [{name: web, " + fields + "}]}}");
    }
}

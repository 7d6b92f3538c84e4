package io.qonnect.it.federation;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A real API server as the hub of the shared federation, with the queries that tests make to the hub and the
 * federation.
 */
final class TestHub implements AutoCloseable {
    final LocalHubCluster local;
    final ClusterApiClient api;
    final Operator operator = new Operator(Fleet.shared().federation().bootstrapServers());
    final KafkaConnectionSettings kafka = KafkaConnectionSettings.open(operator.bootstrapServers());

    private final FederationView view = new FederationView();
    private final TopicFollower follower =
            new TopicFollower(kafka, Set.of(Topics.APPLICATIONS, Topics.TENANTS)::contains, view::accept);
    private @Nullable FleetGateway gateway;

    TestHub(Path folder) {
        local = LocalHubCluster.start(
                folder, KubeOptions.TEST.withAudit(), line -> System.out.println("[hub] " + line));
        api = local.cluster().view();
    }

    void startGateway() throws InterruptedException {
        startGateway(Map.of());
    }

    /** Starts the gateway with further settings, such as a login, and returns it. */
    FleetGateway startGateway(Map<String, String> settings) throws InterruptedException {
        Map<String, String> environment = new HashMap<>(local.environment());
        environment.putAll(settings);
        FleetGateway started = new FleetGateway(environment);
        gateway = started;
        return started;
    }

    void stopGateway() {
        Optional.ofNullable(gateway).ifPresent(FleetGateway::close);
        gateway = null;
    }

    /** Returns a resource with one Deployment, named as the resource. */
    static ObjectNode resource(String namespace, String name, String image) {
        return (ObjectNode) yaml("""
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: NAME, namespace: %s}, spec: {components: [{name: web, manifests: [
                  {apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {app: NAME}}, template: {
                    metadata: {labels: {app: NAME}}, spec: {containers: [{name: web, image: "web:%s", resources: {requests: {cpu: 1m, memory: 1Mi}}}]}}}}]}]}}
                """.replace("NAME", name).formatted(namespace, image));
    }

    static JsonNode yaml(String text) {
        return StrictDocumentParser.readAll(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .get(0)
                .value()
                .deepCopy();
    }

    void createNamespace(String namespace) {
        api.create(
                ApiResource.NAMESPACES,
                null,
                yaml("{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace + "}}"));
    }

    void create(JsonNode resource) {
        api.create(
                LocalHubCluster.APPLICATIONS, resource.at("/metadata/namespace").asText(), resource);
    }

    /** Creates a namespace with some resources, and waits until they are ready. */
    List<String> createReady(String namespace, int count) {
        createNamespace(namespace);
        List<String> names =
                IntStream.range(0, count).mapToObj(number -> "app-" + number).toList();
        names.forEach(name -> create(resource(namespace, name, "1")));
        names.forEach(name -> awaitReason(namespace, name, "Serving"));
        return names;
    }

    void patch(String namespace, String name, JsonNode mergePatch) {
        api.patch(LocalHubCluster.APPLICATIONS, namespace, name, mergePatch);
    }

    void delete(String namespace, String name) {
        api.delete(LocalHubCluster.APPLICATIONS, namespace, name);
    }

    /** Deletes a resource as {@code kubectl delete --cascade=orphan} does. */
    void orphan(String namespace, String name) {
        api.delete(LocalHubCluster.APPLICATIONS, namespace, name, "Orphan");
    }

    JsonNode get(String namespace, String name) {
        return api.get(LocalHubCluster.APPLICATIONS, namespace, name).orElseThrow();
    }

    /**
     * Returns the reason in the resource's conditions; empty = the status does not describe the current generation yet.
     */
    static String reason(JsonNode resource) {
        return resource.at("/status/observedGeneration").equals(resource.at("/metadata/generation"))
                ? resource.at("/status/conditions/0/reason").asText()
                : "";
    }

    /** Waits until a resource's conditions have the given reason, and returns their message. */
    String awaitReason(String namespace, String name, String reason) {
        return await(name + " is " + reason)
                .atMost(Fleet.PATIENCE)
                .until(() -> get(namespace, name), resource -> reason(resource).equals(reason))
                .at("/status/conditions/0/message")
                .asText();
    }

    void awaitGone(String namespace, String name) {
        await(name + " is gone")
                .atMost(Fleet.PATIENCE)
                .until(() ->
                        api.get(LocalHubCluster.APPLICATIONS, namespace, name).isEmpty());
    }

    /**
     * Waits until Intake has processed all records now in {@code specs}, and returns the applications of a namespace by
     * name.
     */
    Map<String, Wish> applications(String namespace) {
        operator.run("set", "tenant", "marker");
        follower.readToEnd();
        return TenantLimitPredictor.wishesOf(view, namespace)
                .filter(wish -> !wish.deleted())
                .collect(Collectors.toMap(wish -> wish.application().name(), wish -> wish));
    }

    /** Deletes the applications of a namespace at the end of a test, whoever owns them. */
    void end(String namespace) {
        try (RecordSender sender = new RecordSender(kafka)) {
            applications(namespace)
                    .values()
                    .forEach(wish -> sender.send(
                            Topics.SPECS,
                            RecordSender.SPEC,
                            wish.application().toString(),
                            null,
                            ChangeHeaders.NONE.takingOver(true)));
        }
    }

    @Override
    public void close() {
        stopGateway();
        follower.close();
        local.close();
    }

    /** Returns the name under which the API server knows {@link #api}. */
    String user() {
        return Credentials.User.ADMIN.userName();
    }

    /** Returns a client with the token of a new service account, which may do anything in its namespace. */
    ClusterApiClient serviceAccount(String namespace, String name) {
        api.create(new ApiResource("v1", "serviceaccounts"), namespace, yaml("{metadata: {name: " + name + "}}"));
        api.create(
                new ApiResource("rbac.authorization.k8s.io/v1", "rolebindings"),
                namespace,
                yaml(
                        "{metadata: {name: %1$s}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: %1$s}]}"
                                .formatted(name)));
        String token = api.create(
                        new ApiResource("v1", "serviceaccounts/" + name + "/token"),
                        namespace,
                        yaml("{apiVersion: authentication.k8s.io/v1, kind: TokenRequest}"))
                .at("/status/token")
                .asText();
        Kubeconfig admin = Kubeconfig.read(local.cluster().kubeconfig());
        ClusterApiClient client = new ClusterApiClient("hub", admin.server(), token, admin.authority());
        await("the binding counts")
                .atMost(Fleet.PATIENCE)
                .ignoreException(ApiErrorResponseException.class)
                .until(() -> client.list(LocalHubCluster.APPLICATIONS, namespace, null), listed -> true);
        return client;
    }

    static List<JsonNode> documents(Path file) throws IOException {
        return StrictDocumentParser.readAll(Files.readAllBytes(file)).orElseThrow().stream()
                .<JsonNode>map(document -> document.value().deepCopy())
                .toList();
    }
}

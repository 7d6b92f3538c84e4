package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.it.operations.Shell;
import io.qonnect.kb.application.Wish;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.WatchRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Lets Flux's real controllers keep {@code examples/gitops} in a real API server. The tests build on each other. */
@OnFleet
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FluxIT {
    private static final Path EXAMPLE = Path.of("../examples/gitops");
    private static final String SHOP = "shop";
    private static final String WEB = "shop/application.yaml";
    private static final String OTHER = "shop/other.yaml";
    private static final ApiResource CLAIMS = new ApiResource("v1", "persistentvolumeclaims");
    private static final ApiResource DEPLOYMENTS = new ApiResource("apps/v1", "deployments");
    private static final String CLAIM =
            "    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}\n";
    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

    @TempDir
    static Path folder;

    private static TestHub hub;
    private static GitRepositoryServer git;
    private static FluxControllers flux;
    private static String resource = "";

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        assumeTrue(FluxControllers.isBuilt() || System.getenv("CI") != null, "Flux is missing; .ci/flux builds it");
        hub = closeAtEnd(new TestHub(folder));
        hub.startGateway();
        hub.createNamespace(SHOP);
        STARTED.push(() -> hub.end(SHOP));
        git = closeAtEnd(new GitRepositoryServer(folder.resolve("git")));
        flux = closeAtEnd(new FluxControllers(hub, folder));
        flux.start();
    }

    private static <T extends AutoCloseable> T closeAtEnd(T part) {
        STARTED.push(part);
        return part;
    }

    @AfterAll
    static void stop() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    @Test
    @Order(1)
    void appliesTheExample() throws IOException {
        resource = Files.readString(EXAMPLE.resolve(WEB));
        git.write(WEB, resource);
        String commit = git.commit();
        List<JsonNode> objects = TestHub.documents(EXAMPLE.resolve("flux/shop.yaml"));
        objects.get(0).withObject("/spec").put("url", git.url());
        hub.api.create(FluxControllers.REPOSITORIES, FluxControllers.NAMESPACE, objects.get(0));
        hub.api.create(FluxControllers.KUSTOMIZATIONS, FluxControllers.NAMESPACE, objects.get(1));
        awaitApplied(commit);

        assertThat(TestHub.reason(hub.get(SHOP, "web"))).as("Flux has waited").isEqualTo("Serving");
        assertThat(Fleet.shared().available(SHOP)).containsOnlyKeys("web");
        assertThat(hub.applications(SHOP).values())
                .singleElement()
                .extracting(Wish::author)
                .isEqualTo(hub.user() + " via hub/main");
        assertNoDrift();
    }

    @Test
    @Order(2)
    void rollsOutAChange() throws IOException {
        resource = resource.replace("nginx:1.29", "nginx:1.30").replace("    manifests:\n", "    manifests:\n" + CLAIM);
        git.write(WEB, resource);
        push();

        assertThat(members(DEPLOYMENTS).flatMap(deployment -> deployment.findValuesAsText("image").stream()))
                .containsExactly("nginx:1.30");
        assertThat(uids(CLAIMS)).hasSize(1);
        assertNoDrift();
    }

    @Test
    @Order(3)
    void undoesAnEditByHand() {
        hub.patch(SHOP, "web", TestHub.yaml("{spec: {qos: {weights: {energy: 4}}}}"));
        assertThat(FluxControllers.isTrue(flux.reconcile(FluxControllers.KUSTOMIZATIONS, SHOP), "Ready"))
                .isTrue();
        assertThat(hub.get(SHOP, "web").at("/spec/qos/weights/energy").asInt()).isEqualTo(3);
    }

    @Test
    @Order(4)
    void renamesWithoutLosingAnything() throws IOException {
        List<String> claims = uids(CLAIMS);
        List<String> deployments = uids(DEPLOYMENTS);
        git.write(WEB, resource.replace("  name: web\n  namespace", "  name: store\n  namespace"));
        push();

        hub.awaitGone(SHOP, "web");
        assertThat(hub.applications(SHOP)).containsOnlyKeys("store");
        assertThat(uids(CLAIMS)).isEqualTo(claims);
        assertThat(uids(DEPLOYMENTS)).isEqualTo(deployments);
        assertNoDrift();
    }

    @Test
    @Order(5)
    void hasNeverFailedSoFar() throws IOException {
        assertThat(flux.log())
                .isNotEmpty()
                .filteredOn(line -> line.path("msg").asText().startsWith("Reconciliation failed"))
                .isEmpty();
    }

    @Test
    @Order(6)
    void leavesEscapedReferencesToQonnect() throws IOException {
        hub.api.patch(
                FluxControllers.KUSTOMIZATIONS,
                FluxControllers.NAMESPACE,
                SHOP,
                TestHub.yaml("{spec: {postBuild: {substitute: {stage: test}}}}"));
        String other = """
   {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: other}, spec: {components: [
     {name: db, manifests: [{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 80}]}}]},
     {name: app, connectivity: [{target: db}], manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {stage: "${stage}", db: "REFERENCE"}}]}]}}
   """;
        git.write(OTHER, other.replace("REFERENCE", "${db.host}"));
        git.commit();
        flux.reconcile(FluxControllers.REPOSITORIES, "applications");
        await().atMost(Fleet.PATIENCE)
                .untilAsserted(() ->
                        assertThat(kustomization().path("status").toString()).contains("missing closing brace"));

        git.write(OTHER, other.replace("REFERENCE", "$${db.host}"));
        push();
        assertThat(hub.get(SHOP, "other").at("/spec/components/1/manifests/0/data"))
                .isEqualTo(TestHub.yaml("{stage: test, db: '${db.host}'}"));
        assertNoDrift();
    }

    @Test
    @Order(7)
    void keepsARenderedChartWithItsPassword() throws IOException {
        Path chart = Path.of("src/test/resources/charts/hooks").toAbsolutePath();
        Path application = folder.resolve("chart.yaml");
        Path rendered = folder.resolve("rendered.yaml");
        ApiResource secrets = new ApiResource("v1", "secrets");
        Set<String> passwords = new HashSet<>();
        for (String greeting : List.of("hello", "welcome")) {
            Files.writeString(
                    application,
                    "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: chart, namespace: shop}, spec: {source: {chart: '%s', kubeVersion: '1.33', values: {greeting: %s}}}}"
                            .formatted(chart, greeting));
            Shell.run(
                    folder.resolve("no-kubeconfig"),
                    EXAMPLE.resolve("render-chart") + " " + application + " " + rendered);
            git.write("shop/chart.yaml", Files.readString(rendered));
            List<WatchRecorder> jobs = Fleet.shared().views().stream()
                    .map(view -> closeAtEnd(view.watch(new ApiResource("batch/v1", "jobs"), SHOP, null)))
                    .toList();
            push();
            assertThat(jobs)
                    .flatMap(WatchRecorder::history)
                    .filteredOn(change -> change.type().equals("ADDED")
                            && change.object().toString().contains(greeting))
                    .hasSize(1);
            assertThat(members(DEPLOYMENTS).map(JsonNode::toString))
                    .anyMatch(deployment -> deployment.contains(greeting));
            members(secrets)
                    .forEach(secret -> passwords.add(secret.at("/data/password").asText()));
            assertNoDrift();
        }
        assertThat(passwords).hasSize(1);
        git.delete("shop/chart.yaml");
        push();
        hub.awaitGone(SHOP, "chart");
    }

    @Test
    @Order(8)
    void prunesOnlyWhatHasLeftGit() throws IOException {
        List<String> claims = uids(CLAIMS);
        git.delete(OTHER);
        push();
        hub.awaitGone(SHOP, "other");
        assertThat(hub.applications(SHOP)).containsOnlyKeys("store");
        assertThat(uids(CLAIMS)).isEqualTo(claims);

        hub.api.delete(FluxControllers.KUSTOMIZATIONS, FluxControllers.NAMESPACE, SHOP);
        hub.awaitGone(SHOP, "store");
        assertThat(hub.applications(SHOP)).isEmpty();
        Fleet.shared().awaitNothingLeft(SHOP);
    }

    private static void push() throws IOException {
        String commit = git.commit();
        flux.reconcile(FluxControllers.REPOSITORIES, "applications");
        awaitApplied(commit);
    }

    private static void awaitApplied(String commit) {
        await().atMost(Fleet.PATIENCE).untilAsserted(() -> {
            JsonNode now = kustomization();
            assertThat(now.at("/status/lastAppliedRevision").asText())
                    .as(now.at("/status/conditions").toString())
                    .endsWith(commit);
        });
    }

    private static JsonNode kustomization() {
        return hub.api
                .get(FluxControllers.KUSTOMIZATIONS, FluxControllers.NAMESPACE, SHOP)
                .orElseThrow();
    }

    /** Lets Flux compare Git with the hub, and checks that it finds nothing to apply and that no new version comes of it. */
    private static void assertNoDrift() throws IOException {
        Map<String, Wish> versions = hub.applications(SHOP);
        int start = flux.log().size();
        assertThat(FluxControllers.isTrue(flux.reconcile(FluxControllers.KUSTOMIZATIONS, SHOP), "Ready"))
                .isTrue();
        assertThat(flux.log().stream()
                        .skip(start)
                        .filter(line -> line.path("msg").asText().equals("server-side apply completed"))
                        .flatMap(line -> line.path("output").valueStream())
                        .map(JsonNode::asText))
                .containsOnly("unchanged");
        assertThat(hub.applications(SHOP)).isEqualTo(versions);
    }

    private static Stream<JsonNode> members(ApiResource kind) {
        return Fleet.shared().views().stream()
                .flatMap(view -> view.list(kind, SHOP, null).stream())
                .filter(object -> !object.path("metadata").has("deletionTimestamp"));
    }

    private static List<String> uids(ApiResource kind) {
        return members(kind).map(object -> object.at("/metadata/uid").asText()).toList();
    }
}

package io.qonnect.it.real;

import static io.qonnect.it.real.DataFederation.CLOUD;
import static io.qonnect.it.real.DataFederation.EDGE;
import static io.qonnect.it.real.DataFederation.FOG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.federation.IstioInstaller;
import io.qonnect.testbed.federation.IstioMesh;
import io.qonnect.testbed.federation.MeshLayout;
import io.qonnect.testbed.federation.QonnectPodProcess;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Moves three applications with real sidecars across east-west gateways, first under the driver {@code istio}, then under {@code istio-multicluster}.
 * The judge is the same application in one cluster. {@code -Dqonnect.seed} draws other placements.
 */
@Tag("slow")
@NeedsRealNodes
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SidecarIT {

    private static final int PLACEMENTS = 12;
    private static final List<String> CLUSTERS = List.of(CLOUD, FOG, EDGE);

    private final Random random = new Random(Long.getLong("qonnect.seed", 1));
    private RealFederation real;
    private IstioMesh mesh;
    private List<MeshShop> shops;
    private Set<String> inOneCluster = Set.of();
    private boolean hasRemoteSecrets;

    @BeforeAll
    void start() throws IOException {
        IstioImages.build(UserShell::print);
        real = RealFederation.start(1);
        mesh = IstioMesh.install(real.federation(), MeshLayout.gateways, UserShell::print);
        real.awaitClusters();
        shops = Stream.of("one", "two", "three")
                .map(name -> new MeshShop(real, name, true))
                .toList();
        MeshShop judge = shops.get(0);
        shops.forEach(
                shop -> shop.publish(shop == judge ? List.of(CLOUD, CLOUD, CLOUD, CLOUD) : providersIn(CLOUD, FOG)));
        judge.awaitPlaces();
        real.awaitAsserted(() -> {
            inOneCluster = judge.answers();
            assertThat(inOneCluster)
                    .satisfiesExactly(
                            front -> assertThat(front).isEqualTo("front [canary] [api] [raw]"),
                            guest -> assertThat(guest).matches("guest .* 403 .* 403 .* \\[raw]"));
        });
    }

    @AfterAll
    void stop() {
        if (real != null) {
            real.close();
        }
    }

    /** Makes 24 moves: both providers of three applications, four times. */
    @Test
    @Order(1)
    void noCallFailsInMovesAcrossGateways() {
        place(providersIn(CLOUD, FOG));
        assertNoCallFails(traffic -> {
            moveWithoutIstiod(providersIn(FOG, EDGE), CLOUD);
            moveWithRestartedAgent(providersIn(EDGE, CLOUD), CLOUD);
            moveWithLostAgent(providersIn(CLOUD, FOG), FOG);
            place(providersIn(FOG, CLOUD));
        });
    }

    @Test
    @Order(2)
    void everyPlacementGivesTheAnswersOfOneCluster() {
        tryRandomPlacements();
    }

    @Test
    @Order(3)
    void everyPlacementGivesTheseAnswersWithRemoteSecrets() {
        useRemoteSecrets();
        tryRandomPlacements();
    }

    @Test
    @Order(4)
    void callsInsideAndOutsideTheMeshFollowTheirProviders() {
        useRemoteSecrets();
        MeshShop plain = new MeshShop(real, "plain", false);
        plain.publish(providersIn(CLOUD, FOG));
        place(providersIn(CLOUD, FOG));
        plain.awaitPlaces();

        plain.publish(providersIn(FOG, CLOUD));
        assertNoCallFails(traffic -> moveWithRestartedAgent(providersIn(EDGE, EDGE), EDGE));

        plain.awaitPlaces();
        assertThat(plain.answers())
                .isNotEmpty()
                .allMatch(answer -> answer.matches("\\w+ \\[(api|canary)] \\[canary] \\[raw]"));
    }

    @Test
    @Order(5)
    void noCallGoesToADeadClusterAfterTheFailover() {
        useRemoteSecrets();
        place(providersIn(EDGE, EDGE));

        real.federation().killCluster(EDGE);

        real.await("the providers run again", () -> hasReadyPods(MeshShop.COMPONENTS.size()));
        real.awaitAsserted(this::assertAnswers);
        assertNoCallFails(traffic -> real.await(
                "400 calls",
                () -> traffic.answersOf(MeshShop.CALLERS).values().stream().reduce(0, Integer::sum) >= 400));
    }

    private void useRemoteSecrets() {
        if (!hasRemoteSecrets) {
            mesh.addRemoteSecrets();
            mesh.useDriver(ConnectivityDriverType.ISTIO_MULTICLUSTER);
            hasRemoteSecrets = true;
        }
    }

    private void tryRandomPlacements() {
        try (MeshTraffic traffic = new MeshTraffic(shops)) {
            for (int round = 0; round < PLACEMENTS / shops.size(); round++) {
                for (MeshShop shop : shops) {
                    shop.reassignObjects(random);
                    shop.publish(MeshShop.COMPONENTS.stream()
                            .map(any -> CLUSTERS.get(random.nextInt(CLUSTERS.size())))
                            .toList());
                }
                awaitPlaces();
            }
            traffic.assertNoForbiddenCallSucceeded();
        }
    }

    private void assertNoCallFails(Consumer<MeshTraffic> action) {
        try (MeshTraffic traffic = new MeshTraffic(shops)) {
            action.accept(traffic);
            traffic.assertNoForbiddenCallSucceeded();
            assertThat(traffic.answersOf(MeshShop.CALLERS)).containsOnlyKeys(inOneCluster);
        }
    }

    private static List<String> providersIn(String api, String canary) {
        return List.of(CLOUD, FOG, api, canary);
    }

    private void place(List<String> places) {
        shops.forEach(shop -> shop.publish(places));
        awaitPlaces();
    }

    private void awaitPlaces() {
        shops.forEach(MeshShop::awaitPlaces);
        assertAnswers();
    }

    private void assertAnswers() {
        shops.forEach(shop -> assertThat(shop.answers()).isEqualTo(inOneCluster));
    }

    private void moveWithRestartedAgent(List<String> places, String cluster) {
        startNewCopies(places);
        real.federation().real().pod("agent-" + cluster).kill();
        awaitPlaces();
    }

    /** Freezes the agent in a cluster with a caller, so that the cluster is lost for longer than a move takes. */
    private void moveWithLostAgent(List<String> places, String cluster) {
        QonnectPodProcess agent = real.federation().real().pod("agent-" + cluster);
        startNewCopies(places);
        agent.pause();
        try {
            assertOldCopiesStay();
        } finally {
            agent.kill();
        }
        awaitPlaces();
    }

    /** Stops istiod in a cluster with a caller, for longer than a move takes. */
    private void moveWithoutIstiod(List<String> places, String cluster) {
        scaleIstiod(cluster, 0);
        try {
            real.await(
                    "istiod has ended",
                    () -> real.federation()
                            .member(cluster)
                            .view()
                            .list(ApiResource.PODS, IstioInstaller.NAMESPACE, "app=istiod")
                            .isEmpty());
            startNewCopies(places);
            assertOldCopiesStay();
        } finally {
            scaleIstiod(cluster, 1);
        }
        awaitPlaces();
    }

    private void assertOldCopiesStay() {
        Awaitility.await("the old copies stay")
                .during(Duration.ofSeconds(35))
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .until(this::hasOldAndNewCopies);
    }

    private void startNewCopies(List<String> places) {
        shops.forEach(shop -> shop.publish(places));
        real.await(
                "a new copy is ready",
                () -> shops.get(0).pods().stream().filter(MeshShop::isReady).count() > MeshShop.COMPONENTS.size());
    }

    private boolean hasOldAndNewCopies() {
        return hasReadyPods(MeshShop.COMPONENTS.size() + MeshShop.PROVIDERS.size());
    }

    private boolean hasReadyPods(int count) {
        return shops.stream()
                .allMatch(shop -> shop.pods().stream().filter(MeshShop::isReady).count() == count);
    }

    private void scaleIstiod(String cluster, int replicas) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("spec").put("replicas", replicas);
        real.federation()
                .member(cluster)
                .view()
                .patch(ApiResource.DEPLOYMENTS, IstioInstaller.NAMESPACE, "istiod", patch);
    }
}

package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.real.MeshCaller.CallResult;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Moves providers between clusters while a real istiod sends their endpoints to a caller at the edge.
 * {@code -Dqonnect.moves} sets the number of moves.
 */
@Tag("slow")
@NeedsRealNodes
class IstioIT {
    private static final String CALLER = "edge-cost";
    private static final List<String> APPLICATIONS = List.of("mesh-1", "mesh-2", "mesh-3");
    private static final List<String> PROVIDERS = List.of("details", "ratings", "reviews");
    private static final List<String> TIERS = List.of("cloud", "fog", "edge");
    private static final int MOVES_PER_ROUND = APPLICATIONS.size() * PROVIDERS.size();
    private static final int CALLS_PER_SECOND = 100;

    @ParameterizedTest
    @EnumSource(names = {"ISTIO", "ISTIO_MULTICLUSTER"})
    void callsFollowTheirProviders(ConnectivityDriverType driver) throws IOException, InterruptedException {
        Istiod.build();
        int moves = Integer.getInteger("qonnect.moves", TIERS.size() * MOVES_PER_ROUND);
        int rounds = (moves + MOVES_PER_ROUND - 1) / MOVES_PER_ROUND;
        try (RealFederation real = RealFederation.start(1)) {
            use(driver, real.federation());
            real.awaitClusters();
            place(real, 0);
            List<String> consumers = consumers(real);
            try (Istiod istiod = new Istiod(
                    real.federation().member(CALLER).kubeconfig(),
                    driver == ConnectivityDriverType.ISTIO ? List.of() : otherClusters(real.federation()),
                    real.folder().resolve("istiod.log"))) {
                assertThat(failedCalls(
                                istiod,
                                driver.id() + ", " + rounds * MOVES_PER_ROUND + " moves",
                                caller -> IntStream.rangeClosed(1, rounds).forEach(round -> place(real, round))))
                        .isEmpty();

                // The stall alone makes calls to several Services time out together, because the moves are over.
                List<CallResult> lost = failedCalls(istiod, driver.id() + ", a stall", MeshCaller::stall);
                assertThat(lost).allMatch(CallResult::lostInStall);
                assertThat(lost.stream().map(CallResult::service).distinct()).hasSizeGreaterThan(1);
            }
            assertThat(consumers(real)).hasSameSizeAs(APPLICATIONS).isEqualTo(consumers);
        }
    }

    /** Calls all providers while something happens, and returns the calls that fail. */
    private static List<CallResult> failedCalls(Istiod istiod, String phase, Consumer<MeshCaller> meanwhile)
            throws InterruptedException {
        try (MeshCaller caller = new MeshCaller(istiod, services())) {
            caller.start(CALLS_PER_SECOND);
            meanwhile.accept(caller);
            List<CallResult> calls = caller.finish();
            List<CallResult> failed = calls.stream().filter(CallResult::failed).toList();
            CallResult slowest = Collections.max(calls, Comparator.comparing(CallResult::duration));
            UserShell.print(
                    "%s: %s of %s calls failed; the slowest took %s ms, and the client stalled for %s ms of them"
                            .formatted(
                                    phase,
                                    failed.size(),
                                    calls.size(),
                                    slowest.duration().toMillis(),
                                    slowest.stalled().toMillis()));
            return failed;
        }
    }

    private static void use(ConnectivityDriverType driver, Federation federation) throws IOException {
        for (TestbedClusterSpec cluster : federation.clusters()) {
            Istiod.define(federation.member(cluster.name()).view());
        }
        federation.real().useDriver(driver, federation.bootstrapServers());
        Connectivity mesh = TestRecords.connectivity(driver, "testbed", null, Map.of());
        FederationTopicInitializer.prepare(
                federation.bootstrapServers(),
                federation.clusters().stream()
                        .map(cluster -> cluster.realRegistration(true).withConnectivity(mesh))
                        .toList());
    }

    private static Collection<Path> otherClusters(Federation federation) {
        Map<String, Path> kubeconfigs = new TreeMap<>(federation.kubeconfigs());
        kubeconfigs.remove(CALLER);
        return kubeconfigs.values();
    }

    /** Gives each provider the next tier, and waits until its pods are gone from all other clusters. */
    private static void place(RealFederation real, int round) {
        Map<String, String> tiers = new TreeMap<>(Map.of("productpage", "edge"));
        PROVIDERS.forEach(name -> tiers.put(name, TIERS.get((PROVIDERS.indexOf(name) + round) % TIERS.size())));
        APPLICATIONS.forEach(name -> real.run("publish", "-f", ConnectedBookinfo.file(real.folder(), name, tiers)));
        for (String application : APPLICATIONS) {
            real.await(
                    "round " + round + " of " + application,
                    () -> runningTiers(real.federation(), application).equals(Set.copyOf(tiers.entrySet())));
        }
    }

    private static Set<Map.Entry<String, String>> runningTiers(Federation federation, String application) {
        return federation.clusters().stream()
                .flatMap(cluster ->
                        federation.member(cluster.name()).view().list(ApiResource.PODS, application, null).stream()
                                .map(pod -> Map.entry(
                                        pod.at("/metadata/labels/app").asText(),
                                        cluster.tier().name())))
                .collect(Collectors.toSet());
    }

    private static List<String> services() {
        return APPLICATIONS.stream()
                .flatMap(application ->
                        PROVIDERS.stream().map(name -> name + "." + application + ".svc.cluster.local:9080"))
                .toList();
    }

    /** Returns the uids of the calling pods. */
    private static List<String> consumers(RealFederation real) {
        return real.federation().member(CALLER).view().list(ApiResource.PODS, null, "app=productpage").stream()
                .map(pod -> pod.at("/metadata/uid").asText())
                .toList();
    }
}

package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.link.RunnerUpProber;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.RunnerUp;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The agent of {@code shop} calls the Service {@code api}. */
class RunnerUpProberTest {
    private static final AppKey APP = AppKey.parse("billing");
    private static final String HERE = "shop";

    private final SimulatedThreads threads = new SimulatedThreads();
    private final Set<String> answering = new HashSet<>(Set.of(HERE, "east", "west", "north"));
    private final List<String> probed = new ArrayList<>();
    private final List<Links> applied = new ArrayList<>();
    private int switches;
    private int inUse;
    private long seq;

    private final RunnerUpProber prober = new RunnerUpProber(
            HERE,
            threads,
            task -> threads.later(800, task),
            new RunnerUpProber.Providers() {
                @Override
                public boolean answers(ProbePeers.Peer peer) {
                    probed.add(peer.cluster());
                    return answering.contains(peer.cluster());
                }

                @Override
                public boolean hasReadyPod(AppKey application, String service) {
                    return answering.contains(HERE);
                }
            },
            new RunnerUpProber.Meter() {
                @Override
                public void countSwitch() {
                    switches++;
                }

                @Override
                public void setRunnersUpInUse(int count) {
                    inUse = count;
                }
            },
            applied::add);

    @BeforeEach
    void eastIsPlannedAndWestIsTheRunnerUp() {
        peers("east", "west", "north");
        plan("east", "west", 1);
        threads.pass(4_900);
    }

    private void peers(String... clusters) {
        prober.setPeers(Stream.of(clusters)
                .map(cluster -> TestRecords.peer(cluster, "pod addresses", "192.0.2.1", 7946))
                .toList());
    }

    private void plan(String planned, String runnerUp, int probeSeconds) {
        prober.accept(links(new Stamp(1, ++seq), planned, runnerUp, probeSeconds));
    }

    private static Links links(Stamp stamp, String planned, String runnerUp, int probeSeconds) {
        List<JsonNode> objects = planned.equals(HERE) ? List.of() : List.of(slice(planned));
        return new Links(
                APP,
                stamp,
                List.of(TestRecords.route("api", "api", planned, "")),
                objects,
                List.of(),
                List.of(new RunnerUp(
                        "api",
                        planned,
                        probeSeconds,
                        List.of(new ServiceRoute("api", "api", runnerUp, "", false, false, planned)),
                        objects.stream().map(RunnerUp::idOf).toList(),
                        List.of(slice(runnerUp)))));
    }

    private static JsonNode slice(String cluster) {
        ObjectNode slice =
                Json.mapper().createObjectNode().put("kind", "EndpointSlice").put("to", cluster);
        slice.putObject("metadata").put("name", "api-qonnect-ipv4-0");
        return slice;
    }

    /** Returns the cluster of the route in use, after checking that the objects lead there and nowhere else. */
    private String called() {
        Links links = applied.getLast();
        String cluster = links.routes().get(0).cluster();
        assertThat(links.routes()).hasSize(1);
        assertThat(links.objects()).isEqualTo(cluster.equals(HERE) ? List.of() : List.of(slice(cluster)));
        return cluster;
    }

    private String calledAfter(long millis) {
        threads.pass(millis);
        return called();
    }

    private void eastFails() {
        answering.remove("east");
        assertThat(calledAfter(2_000)).isEqualTo("west");
    }

    @Test
    void probesOnlyThePlannedClusterWhileItAnswers() {
        assertThat(probed).hasSize(4).containsOnly("east");
        assertThat(applied).hasSize(1);
    }

    @Test
    void switchesAfterTwoMissesAndReturnsAfterTenGoodSeconds() {
        answering.remove("east");
        assertThat(calledAfter(1_000)).isEqualTo("east");
        assertThat(calledAfter(1_000)).isEqualTo("west");
        assertThat(List.of(switches, inUse)).containsExactly(1, 1);

        answering.add("east");
        assertThat(calledAfter(10_000)).isEqualTo("west");
        assertThat(calledAfter(1_000)).isEqualTo("east");
        assertThat(List.of(switches, inUse)).containsExactly(1, 0);
    }

    @Test
    void ignoresSingleMissesButDoesNotReturnBetweenThem() {
        Runnable flap = () -> IntStream.range(0, 5).forEach(round -> {
            answering.remove("east");
            threads.pass(1_000);
            answering.add("east");
            threads.pass(8_000);
        });
        flap.run();
        assertThat(applied).hasSize(1);

        eastFails();
        flap.run();
        assertThat(applied).hasSize(2);
    }

    @Test
    void staysUntilTheRunnerUpAnswers() {
        answering.removeAll(Set.of("east", "west"));
        assertThat(calledAfter(60_000)).isEqualTo("east");

        answering.add("west");
        assertThat(calledAfter(1_000)).isEqualTo("west");
    }

    @Test
    void returnsAtOnceIfOnlyThePlannedClusterAnswers() {
        eastFails();
        answering.add("east");
        answering.remove("west");

        assertThat(calledAfter(2_000)).isEqualTo("east");
    }

    @Test
    void staysSwitchedWhenNewLinksArrive() {
        eastFails();

        plan("east", "west", 1);
        assertThat(called()).isEqualTo("west");
        plan("east", "north", 1);
        assertThat(called()).isEqualTo("north");
        plan("west", "north", 1);
        assertThat(calledAfter(5_000)).isEqualTo("west");
        assertThat(inUse).isZero();
    }

    @Test
    void staleLinksDoNotComeBackWithAResult() {
        prober.accept(links(new Stamp(0, 9), "east", "north", 1));

        eastFails();
    }

    @Test
    void followsThePlanWithoutAProbeAddress() {
        eastFails();
        peers("west");
        assertThat(calledAfter(1_000)).isEqualTo("east");

        peers("east");
        assertThat(calledAfter(60_000)).isEqualTo("east");
    }

    @Test
    void stopsProbingWithoutARunnerUp() {
        prober.accept(Links.none(APP));
        probed.clear();
        threads.pass(2_000);

        assertThat(probed).isEmpty();
        assertThat(threads.idle()).isTrue();
    }

    @Test
    void checksAMissAtOnceDespiteALongInterval() {
        plan("east", "west", 5);
        probed.clear();
        threads.pass(50_000);
        assertThat(probed).hasSize(10);

        answering.remove("east");
        assertThat(calledAfter(6_000)).isEqualTo("west");
    }

    @Test
    void keepsRemoteEndpointsForAMomentWhenALocalCopyTakesOver() {
        plan(HERE, "east", 1);
        assertThat(called()).isEqualTo("east");

        assertThat(calledAfter(4_000)).isEqualTo(HERE);
        plan(HERE, "west", 1);
        assertThat(called()).isEqualTo(HERE);
        assertThat(switches).isZero();
    }

    @Test
    void addsRemoteEndpointsOnlyWhileNoLocalPodIsReady() {
        plan(HERE, "west", 1);
        answering.remove("west");
        assertThat(calledAfter(30_000)).isEqualTo(HERE);

        answering.add("west");
        answering.remove(HERE);
        assertThat(calledAfter(2_000)).isEqualTo("west");
        answering.add(HERE);
        assertThat(calledAfter(4_000)).isEqualTo(HERE);
    }
}

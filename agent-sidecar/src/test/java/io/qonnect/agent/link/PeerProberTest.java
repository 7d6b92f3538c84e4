package io.qonnect.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.latency.ConnectionCounter;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.report.NetworkReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerProberTest {
    private static final InetSocketAddress ANY_PORT = InetSocketAddress.createUnresolved("127.0.0.1", 0);
    private final PeerProber prober = new PeerProber();

    private NetworkReport.Connection probe(int port) {
        return prober.round(new ProbePeers(List.of(TestRecords.peer("fog", "node ports", "127.0.0.1", port)), false))
                .get(0);
    }

    @Test
    void measuresUntilPortCloses() throws IOException {
        int port;
        try (ProbeServer fog = new ProbeServer(ANY_PORT, "fog")) {
            port = fog.port();
            assertThat(probe(port).millis()).isNotNull();
        }

        // a socket that is closed while a thread is blocked on it may still accept one more connection
        probe(port);
        NetworkReport.Connection closed = probe(port);
        assertThat(closed.millis()).isNull();
        assertThat(closed.failure()).isEqualTo("connection refused");
    }

    @Test
    void firstDistanceRestsOnFiveConnections() throws IOException {
        try (ConnectionCounter gateway = new ConnectionCounter(0)) {
            prober.round(gatewayAt(gateway.port()));
            assertThat(gateway.takeCount()).isEqualTo(5);

            prober.round(gatewayAt(gateway.port()));
            assertThat(gateway.takeCount()).isEqualTo(1);
        }
    }

    @Test
    void peerThatIsNamedAgainIsMeasuredAnew() throws IOException {
        try (ConnectionCounter gateway = new ConnectionCounter(0)) {
            prober.round(gatewayAt(gateway.port()));
            prober.round(new ProbePeers(List.of(), false));
            gateway.takeCount();

            prober.round(gatewayAt(gateway.port()));

            assertThat(gateway.takeCount()).isEqualTo(5);
        }
    }

    @Test
    void peerThatAnswersLateGetsFiveConnectionsThen() throws IOException {
        int port;
        try (ConnectionCounter free = new ConnectionCounter(0)) {
            port = free.port();
        }
        assertThat(prober.round(gatewayAt(port)).get(0).failure()).isNotNull();

        try (ConnectionCounter gateway = new ConnectionCounter(port)) {
            prober.round(gatewayAt(port));

            assertThat(gateway.takeCount()).isEqualTo(5);
        }
    }

    private static ProbePeers gatewayAt(int port) {
        return new ProbePeers(List.of(new ProbePeers.Peer("fog", "way", "127.0.0.1", port, true)), false);
    }

    @Test
    void namesClusterThatAnswersInstead() throws IOException {
        try (ProbeServer edge = new ProbeServer(ANY_PORT, "edge")) {
            assertThat(probe(edge.port()).failure()).isEqualTo("the agent of edge answers there");
        }
    }

    @Test
    void repeatsNothingThatOthersAnswer() throws IOException {
        try (ProbeServer other = new ProbeServer(ANY_PORT, "SSH-2.0 secret")) {
            assertThat(probe(other.port()).failure()).isEqualTo("something that is no agent answers there");
        }
    }

    @Test
    void triesManyPeersInTurns() throws IOException {
        try (ProbeServer any = new ProbeServer(ANY_PORT, "any")) {
            ProbePeers many = new ProbePeers(
                    IntStream.range(0, 20)
                            .mapToObj(i -> new ProbePeers.Peer("c" + i, "way", "127.0.0.1", any.port(), true))
                            .toList(),
                    false);

            assertThat(prober.round(many)).hasSize(16);
            assertThat(prober.round(many)).hasSize(20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "0.0.0.0", "[::ffff:127.0.0.1]"})
    void measuresNoAddressOfItsOwnHostForAnApplication(String host) throws IOException {
        try (ProbeServer own = new ProbeServer(ANY_PORT, "edge")) {
            ProbePeers named = new ProbePeers(List.of(ProbePeers.Peer.at(host + ":" + own.port())), false);

            assertThat(prober.round(named).get(0).failure())
                    .isEqualTo("loopback and link-local addresses are not measured");
        }
    }

    @Test
    void providerAnswersOnlyWithItsOwnName() throws IOException {
        try (ProbeServer fog = new ProbeServer(ANY_PORT, "fog")) {
            assertThat(PeerProber.answers(TestRecords.peer("fog", "way", "127.0.0.1", fog.port()), 30_000))
                    .isTrue();
            assertThat(PeerProber.answers(TestRecords.peer("edge", "way", "127.0.0.1", fog.port()), 30_000))
                    .isFalse();
        }
    }

    @Test
    void frozenAgentDoesNotAnswerButAGatewayNeedNotSpeak() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            assertThat(PeerProber.answers(TestRecords.peer("fog", "way", "127.0.0.1", silent.getLocalPort()), 50))
                    .isFalse();
            assertThat(PeerProber.answers(
                            new ProbePeers.Peer("fog", "way", "127.0.0.1", silent.getLocalPort(), true), 30_000))
                    .isTrue();
        }
    }
}

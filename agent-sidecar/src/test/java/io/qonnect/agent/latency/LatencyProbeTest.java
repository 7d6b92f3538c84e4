package io.qonnect.agent.latency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class LatencyProbeTest {
    private final List<OptionalDouble> told = new ArrayList<>();

    @Test
    void measuresTheTimeToConnect() throws IOException {
        try (ConnectionCounter server = new ConnectionCounter(0)) {
            probe("localhost", server.port()).run();
        }
        assertThat(told)
                .singleElement()
                .satisfies(one -> assertThat(one.orElseThrow()).isPositive());
    }

    @Test
    void firstLatencyRestsOnFiveConnections() throws IOException {
        try (ConnectionCounter server = new ConnectionCounter(0)) {
            LatencyProbe probe = probe("127.0.0.1", server.port());

            probe.run();
            assertThat(server.takeCount()).isEqualTo(5);
            probe.run();
            assertThat(server.takeCount()).isEqualTo(1);
        }
        assertThat(told).hasSize(2);
    }

    @Test
    void reportsNoLatencyWithoutAnAnswer() throws IOException {
        int free;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = server.getLocalPort();
        }
        probe("localhost", free).run();
        probe("no-such-host.invalid", 80).run();
        assertThat(told).containsExactly(OptionalDouble.empty(), OptionalDouble.empty());
    }

    private LatencyProbe probe(String host, int port) {
        return new LatencyProbe(InetSocketAddress.createUnresolved(host, port), told::add);
    }
}

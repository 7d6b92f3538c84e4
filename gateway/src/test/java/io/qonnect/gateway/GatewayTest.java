package io.qonnect.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.fixture.ApiClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GatewayTest {
    @Test
    void namesEveryWrongSettingAtOnce() {
        assertThatThrownBy(() -> Gateway.start(Map.of(
                        KafkaConnectionSettings.SERVERS,
                        "127.0.0.1:1",
                        GatewaySettings.ADDRESS,
                        "http://x",
                        GatewaySettings.STREAMS,
                        "0")))
                .isInstanceOf(Gateway.InvalidSettings.class)
                .hasMessageContainingAll(GatewaySettings.ADDRESS, GatewaySettings.STREAMS);
    }

    @Test
    void saysThatItsPortIsTaken() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(other.getLocalPort());

            assertThatThrownBy(() -> Gateway.start(
                            Map.of(KafkaConnectionSettings.SERVERS, "127.0.0.1:1", GatewaySettings.ADDRESS, port)))
                    .hasMessageContainingAll(port, "cannot be opened", GatewaySettings.ADDRESS);
        }
    }

    @Test
    void startsWithoutKafkaAndShowsNoEmptyFederation() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Gateway gateway = Gateway.start(Map.of(
                        KafkaConnectionSettings.SERVERS,
                        "127.0.0.1:" + silent.getLocalPort(),
                        GatewaySettings.ADDRESS,
                        "0"))) {
            ApiClient api = new ApiClient(gateway.port());

            api.get("/session").is(200);
            api.get("/overview").is(503);
            assertThat(gateway.isReady()).isFalse();
            assertThat(gateway.isAlive()).isTrue();
        }
    }
}

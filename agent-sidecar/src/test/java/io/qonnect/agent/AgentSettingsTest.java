package io.qonnect.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class AgentSettingsTest {
    @Test
    void reportsAllProblemsAtOnce() {
        AgentSettings.ParseResult read = AgentSettings.of(Map.of(
                "QONNECT_CLUSTER", "Edge 7", "QONNECT_PROFILE", "quick", "QONNECT_NAMESPACE_STAYS_SECONDS", "a while"));

        assertThat(read.settings()).isNull();
        assertThat(read.problems())
                .containsExactly(
                        "QONNECT_BOOTSTRAP_SERVERS is not set; it must be HOST:PORT of Kafka, several separated by"
                                + " commas.",
                        "QONNECT_CLUSTER is \"Edge 7\"; it must be the name that the cluster joined with, a DNS label.",
                        "QONNECT_PROFILE is \"quick\"; it must be default or fast.",
                        "QONNECT_NAMESPACE_STAYS_SECONDS is \"a while\"; it must be a whole number from 0 to 99999.");
    }

    @Test
    void measuresLatencyOnlyIfAnAddressIsSet() {
        assertThat(Objects.requireNonNull(withLatency("").settings()).latencyTo())
                .isNull();
        assertThat(Objects.requireNonNull(withLatency("[::1]:443").settings()).latencyTo())
                .isEqualTo(InetSocketAddress.createUnresolved("[::1]", 443));
        for (String wrong : List.of("router", "router:0", "router:65536", "http://router:80", "::1:443")) {
            assertThat(withLatency(wrong).problems())
                    .containsExactly("QONNECT_LATENCY_TO is \"" + wrong
                            + "\"; it must be HOST:PORT, an IPv6 address in brackets.");
        }
    }

    @Test
    void retainsClaimsOnlyIfAPeriodIsSet() {
        assertThat(Objects.requireNonNull(withRetention("").settings()).claimRetention())
                .isZero();
        assertThat(Objects.requireNonNull(withRetention("24h").settings()).claimRetention())
                .isEqualTo(Duration.ofDays(1));
        assertThat(withRetention("a day").problems())
                .containsExactly(
                        "QONNECT_CLAIM_RETENTION is \"a day\"; it must be a span of time with its unit, such as 24h.");
    }

    private static AgentSettings.ParseResult withRetention(String period) {
        return AgentSettings.of(Map.of(
                "QONNECT_BOOTSTRAP_SERVERS",
                "localhost:9092",
                "QONNECT_CLUSTER",
                "edge-7",
                "QONNECT_CLAIM_RETENTION",
                period));
    }

    private static AgentSettings.ParseResult withLatency(String to) {
        return AgentSettings.of(Map.of(
                "QONNECT_BOOTSTRAP_SERVERS", "localhost:9092", "QONNECT_CLUSTER", "edge-7", "QONNECT_LATENCY_TO", to));
    }

    @Test
    void sendsFourHeartbeatsASecondInTheFastProfile() {
        AgentSettings.ParseResult read = AgentSettings.of(Map.of(
                "QONNECT_BOOTSTRAP_SERVERS", "localhost:9092", "QONNECT_CLUSTER", "edge-7", "QONNECT_PROFILE", "fast"));

        assertThat(Objects.requireNonNull(read.settings()).heartbeat()).isEqualTo(Duration.ofMillis(250));
    }
}

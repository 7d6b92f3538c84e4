package io.qonnect.client.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.connections.kafka.KafkaClientConfigReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyedCertificateTest {
    @ParameterizedTest
    @ValueSource(strings = {"kafka.example.org", "203.0.113.7", "2001:db8::7"})
    void aStoredCertificateFitsOnlyItsHostAndAuthority(String host) {
        Instant now = Instant.now();
        KeyedCertificate authority = KeyedCertificate.parse(
                "authority", KeyedCertificate.newAuthority(now).keyStore());
        KeyedCertificate broker = KeyedCertificate.parse(
                "broker", authority.issue(List.of(host), now).keyStore());
        assertThat(broker.isIssued(authority, List.of(host))).isTrue();
        assertThat(broker.isIssued(authority, List.of("other.example.org"))).isFalse();
        assertThat(broker.isIssued(KeyedCertificate.newAuthority(now), List.of(host)))
                .isFalse();
        assertThat(authority.trustStore()).doesNotContain("PRIVATE");
        assertThat(KafkaClientConfigReader.check(Map.of(
                        "security.protocol",
                        "SSL",
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.key",
                        broker.keyStore(),
                        "ssl.keystore.certificate.chain",
                        broker.keyStore())))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-----BEGIN PRIVATE KEY-----\nAAAA"})
    void namesADamagedSecret(String text) {
        assertThatThrownBy(() -> KeyedCertificate.parse("broker", text)).hasMessageContaining("The Secret broker");
    }
}

package io.qonnect.gateway.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.EventReader;
import io.qonnect.gateway.fixture.RecordedGateway;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EventStreamsTest {
    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    @Test
    void namesOnlyTheChangesThatTheUserMayView() {
        try (EventReader all = gateway.as("viewer").stream();
                EventReader team = gateway.as("team").stream()) {
            gateway.accept(Documents.withSecret("bookinfo", "other", "x"));
            assertThat(all.next("change").path("applications").toString()).isEqualTo("[\"bookinfo/other\"]");

            gateway.accept(Documents.withSecret(RecordedGateway.OWN, "mine", "x"));

            assertThat(team.next("change").path("applications").toString()).isEqualTo("[\"hello/mine\"]");
        }
    }

    @Test
    void saysWhenKafkaIsNotHeard() {
        try (EventReader stream = gateway.as("viewer").stream()) {
            assertThat(stream.next("beat").path("current").asBoolean()).isTrue();
        }
        gateway.pass(Duration.ofSeconds(20));
        try (EventReader stream = gateway.as("viewer").stream()) {
            assertThat(stream.next("beat").path("current").asBoolean()).isFalse();
        }
    }

    @Test
    void endsWithTheCredentialOfItsUser() {
        try (EventReader stream = gateway.as("viewer").stream()) {
            gateway.pass(Duration.ofMinutes(2));

            assertThat(stream.next("expired")).isEmpty();
        }
    }

    @Test
    void endsWhenANamespaceAppearsForWhichTheRightsAreNotKnown() {
        try (EventReader stream = gateway.as("team").stream()) {
            gateway.accept(Documents.withSecret("new", "shop", "x"));

            assertThat(stream.next("expired")).isEmpty();
        }
    }
}

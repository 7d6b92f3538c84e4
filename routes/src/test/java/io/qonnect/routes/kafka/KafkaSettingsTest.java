package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.time.Duration;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class KafkaSettingsTest {
    private static final int BROKER_SESSION_MILLIS = 9_000;

    private final KafkaSettings settings = new KafkaSettings(
            KafkaConnectionSettings.open("localhost:9092"), "lead-1", Duration.ofSeconds(10), TimeoutProfile.DEFAULT);

    @Test
    void givesUpVanishedBrokerBeforePartitionsMove() {
        assertThat(settings.reader("members-reader").get("request.timeout.ms"))
                .asInstanceOf(InstanceOfAssertFactories.INTEGER)
                .isLessThan(BROKER_SESSION_MILLIS);
        assertThat(settings.admin().get("request.timeout.ms"))
                .asInstanceOf(InstanceOfAssertFactories.INTEGER)
                .isLessThan(BROKER_SESSION_MILLIS);
    }

    @Test
    void sendsOneRequestAtATimeToKeepOrder() {
        assertThat(settings.producer("decisions")).containsEntry("max.in.flight.requests.per.connection", 1);
    }
}

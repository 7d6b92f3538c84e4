package io.qonnect.routes.camel;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.routes.kafka.KafkaSettings;
import io.qonnect.routes.process.Mailbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CamelRuntimeTest {
    @Test
    void startsDespiteBrokenUserRoute(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("slip.yaml"), "- route: {id: slip, form: 'direct:slip'}");
        KafkaSettings settings = new KafkaSettings(
                KafkaConnectionSettings.open("127.0.0.1:1"), "lead-1", Duration.ofSeconds(10), TimeoutProfile.DEFAULT);
        try (CamelRuntime camel = new CamelRuntime(settings, new Mailbox(), folder, failure -> {})) {
            assertThatCode(camel::start).doesNotThrowAnyException();
        }
    }
}

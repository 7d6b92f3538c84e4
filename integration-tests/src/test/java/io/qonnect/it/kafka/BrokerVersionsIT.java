package io.qonnect.it.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.testbed.real.HostRequirements;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.kafka.KafkaContainer;

@EnabledIf(value = "hasEngine", disabledReason = "neither Docker nor Podman answers")
@Tag("slow")
class BrokerVersionsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /**
     * Whether to run these tests. They are skipped without a container engine on a developer's machine. CI requires an
     * engine, unless {@code .ci/container-engine} cannot start one.
     */
    static boolean hasEngine() {
        boolean demanded = System.getenv("CI") != null
                && HostRequirements.missingCapability().isEmpty();
        return demanded || DockerClientFactory.instance().isDockerAvailable();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.9.1", "4.0.1", "4.3.1"})
    void runsAnApplication(String version) throws Exception {
        try (KafkaContainer kafka = new KafkaContainer("apache/kafka:" + version)) {
            kafka.start();

            FirstApplication.runsWith(Map.of(KafkaConnectionSettings.SERVERS, kafka.getBootstrapServers()), folder);
        }
    }
}

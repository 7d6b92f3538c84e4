package io.qonnect.agent.loop;

import static io.qonnect.agent.loop.Manifests.deployment;
import static io.qonnect.agent.loop.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that an agent reports whose addresses a copy has. */
class ReportedProvidersTest {
    private static final ObjectNode WEB = deployment("web", "containers: [{name: main}]");

    private final WatchedCluster cluster = new WatchedCluster();

    @Test
    void reportsTheProvidersOfTheLastCommand() {
        cluster.send(run(1, WEB).withProviders(Map.of("db", "a")));
        assertThat(cluster.report().providers()).isEqualTo(Map.of("db", "a"));

        cluster.send(run(2, WEB));
        assertThat(cluster.report().providers()).isEmpty();
    }

    @Test
    void restartedAgentReportsThemWithoutACommand() {
        cluster.send(run(1, WEB).withProviders(Map.of("db", "a")));

        cluster.restart();
        cluster.pass(Duration.ofMinutes(1));

        assertThat(cluster.report().providers()).isEqualTo(Map.of("db", "a"));
    }
}

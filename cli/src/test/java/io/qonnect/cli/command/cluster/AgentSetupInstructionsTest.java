package io.qonnect.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.link.ConnectivityDriverType;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentSetupInstructionsTest {
    @Test
    void usesAbsolutePathOfTheLauncher() {
        List<String> lines =
                AgentSetupInstructions.lines("edge-7", "kafka:9092", null, "default", ConnectivityDriverType.VALUES);

        assertThat(lines.getLast()).matches("    '?/.+/bin/qonnect-agent'?");
    }

    /**
     * The administrator keeps using the shell after following the instructions, and an exported {@code KUBECONFIG}
     * would replace the administrator's own credentials.
     */
    @Test
    void doesNotExportTheAgentsKubeconfig() {
        List<String> lines =
                AgentSetupInstructions.lines("edge-7", "kafka:9092", null, "default", ConnectivityDriverType.VALUES);

        assertThat(lines).noneMatch(line -> line.contains("export "));
        assertThat(lines)
                .filteredOn(line -> line.contains("kubectl config set-") || line.contains("kubectl config use-"))
                .isEmpty();
        assertThat(lines)
                .filteredOn(line -> line.contains("kubectl config --kubeconfig=edge-7.kubeconfig "))
                .hasSize(4);
    }

    /** If the agent used the operator's Kafka password, a compromised cluster could control the whole federation. */
    @Test
    void givesAgentItsOwnKafkaSettings() {
        List<String> lines = AgentSetupInstructions.lines(
                "edge-7", "kafka:9093", "operator.properties", "default", ConnectivityDriverType.VALUES);

        assertThat(lines)
                .anyMatch(line -> line.contains("as in operator.properties, but with a user of the agent's own"))
                .anyMatch(line -> line.contains(" QONNECT_KAFKA_CONFIG=$PWD/edge-7.properties "));
        assertThat(AgentSetupInstructions.lines("edge-7", "kafka:9092", null, "default", ConnectivityDriverType.VALUES))
                .noneMatch(line -> line.contains("QONNECT_KAFKA_CONFIG"));
    }

    /**
     * Leads that expect a heartbeat within 750 ms would declare a cluster lost if its agent sent only one heartbeat per
     * second.
     */
    @Test
    void givesAgentTheTimingProfileOfTheLeads() {
        assertThat(AgentSetupInstructions.lines("edge-7", "kafka:9092", null, "fast", ConnectivityDriverType.VALUES))
                .anyMatch(line -> line.startsWith("  QONNECT_PROFILE=fast QONNECT_CLUSTER=edge-7 "));
        assertThat(AgentSetupInstructions.lines("edge-7", "kafka:9092", null, "default", ConnectivityDriverType.VALUES))
                .noneMatch(line -> line.contains("PROFILE"));
    }
}

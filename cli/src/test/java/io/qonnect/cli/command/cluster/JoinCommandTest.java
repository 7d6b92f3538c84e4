package io.qonnect.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class JoinCommandTest {
    /** On a new Kafka, the shared topic for the registration does not exist yet. */
    @Test
    void createsSharedTopicsOnNewKafka() {
        assertThat(MemberTopics.topics("edge-7", Map.of()))
                .extracting(TopicSpec::name)
                .contains(Topics.CLUSTERS, Topics.commands("edge-7"), Topics.reports("edge-7"));
    }

    @Test
    void declaresAClusterElastic() {
        JoinCommand join = new JoinCommand();
        new CommandLine(join)
                .parseArgs("gke", "--tier", "cloud", "--max-cpu", "64", "--max-memory", "256Gi", "--node-cpu", "8");
        assertThat(join.registration().elastic()).isEqualTo(new NodeAutoscalingLimits("64", "256Gi", "8", null));

        JoinCommand wrong = new JoinCommand();
        new CommandLine(wrong).parseArgs("gke", "--tier", "cloud", "--max-cpu", "-1", "--max-memory", "lots");
        assertThatThrownBy(() -> ClusterRegistrationEditor.requireValid(wrong.registration()))
                .hasMessageContaining("elastic.maxCpu is \"-1\", negative; it must be a Kubernetes quantity")
                .hasMessageContaining("elastic.maxMemory is \"lots\"; it must be a Kubernetes quantity");
    }

    @Test
    void refusesTopicsWithWrongPartitions() {
        assertThat(MemberTopics.malformed("edge-7", Map.of(Topics.commands("edge-7"), 1, Topics.reports("edge-7"), 3)))
                .singleElement()
                .asString()
                .startsWith("qonnect.reports.edge-7.v1 has 3 partitions; it must have 1.");
        assertThat(MemberTopics.malformed("edge-7", Map.of(Topics.commands("edge-7"), 1)))
                .isEmpty();
    }

    @Test
    void declaresWhichSecretsAClusterGets() {
        JoinCommand join = new JoinCommand();
        new CommandLine(join).parseArgs("edge-7", "--tier", "edge", "--secrets", "Named");

        assertThat(join.registration().hasOnlyNamedSecrets()).isTrue();
    }
}

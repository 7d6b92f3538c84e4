package io.qonnect.client.rights;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.kb.topic.Topics;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KafkaAclsTest {
    @Test
    void letAgentUseOnlyItsOwnTopics() {
        assertThat(KafkaAcls.script(Role.agent, "edge-7", "User:edge-7")).isEqualTo("""
                # What its cluster must run.
                kafka-acls.sh $KAFKA --add --allow-principal 'User:edge-7' --operation Read --topic qonnect.commands.edge-7.v1
                # What it says of its cluster.
                kafka-acls.sh $KAFKA --add --allow-principal 'User:edge-7' --operation Write --topic qonnect.reports.edge-7.v1
                """);
    }

    /** Users pipe the generated script into a shell, so the principal must be quoted. */
    @Test
    void quotePrincipal() {
        assertThat(KafkaAcls.script(Role.publisher, "", "User:O'Neill")).contains("'User:O'\\''Neill'");
    }

    @Test
    void letSubmitterOnlyWriteSpecsAndReadThePublicKey() {
        assertThat(KafkaAcls.script(Role.submitter, "", "User:ci").lines().filter(line -> !line.startsWith("#")))
                .containsExactly(
                        "kafka-acls.sh $KAFKA --add --allow-principal 'User:ci' --operation Read --topic qonnect.keys.v1",
                        "kafka-acls.sh $KAFKA --add --allow-principal 'User:ci' --operation Write --topic qonnect.specs.v1");
    }

    @Test
    void letGatewayWriteOnlyTheChangesOfUsersClaimsAndEvents() {
        assertThat(KafkaAcls.of(Role.gateway, ""))
                .filteredOn(
                        right -> !Set.of("Read", "Describe", "DescribeConfigs").containsAll(right.operations()))
                .extracting(right -> right.operations() + " " + right.name())
                .containsExactly(
                        "[Write] " + Topics.SPECS,
                        "[Write] " + Topics.CLUSTERS,
                        "[Write] " + Topics.ORDERS,
                        "[Write] " + Topics.INVITATIONS,
                        "[Write] " + Topics.EVENTS);
    }
}

package io.qonnect.client.rights;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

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

    @ParameterizedTest
    @EnumSource(Role.class)
    void nameOnlyResourcesOfQonnect(Role role) {
        assertThat(KafkaAcls.of(role, "edge-7")).allMatch(rule -> rule.name().matches("qonnect[.-].*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true | false
            echo Error while executing ACL command; false | false
            echo "(principal=User:admin, host=*, operation=ALL, permissionType=ALLOW)" | true
            """)
    void neverGrantTheFirstPermissionOnTheCluster(String listing, boolean granted, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path tool = Files.writeString(
                folder.resolve("kafka-acls.sh"),
                "#!/bin/sh\nif [ $1 = --list ]; then " + listing + "; else touch granted; fi\n");
        assertThat(tool.toFile().setExecutable(true)).isTrue();
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", KafkaAcls.brokerSettingsScript("User:lead")).directory(folder.toFile());
        shell.environment().putAll(Map.of("PATH", folder + ":" + System.getenv("PATH"), "KAFKA", ""));

        assertThat(shell.start().waitFor()).isEqualTo(granted ? 0 : 1);
        assertThat(Files.exists(folder.resolve("granted"))).isEqualTo(granted);
    }
}

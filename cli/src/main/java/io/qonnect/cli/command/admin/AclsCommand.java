package io.qonnect.cli.command.admin;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.client.rights.strimzi.StrimziUserGenerator;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.name.DnsLabel;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "acls",
        header = "Print the Kafka permissions that a role needs",
        description = {
            "Prints the Kafka permissions of a role, as commands for kafka-acls.sh or as a KafkaUser "
                    + "object for Strimzi, which removes all other permissions.",
            "$KAFKA must hold an administrator's options, such as \"--bootstrap-server"
                    + " kafka:9093 --command-config admin.properties\"."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect acls agent edge-7 | sh",
            "  qonnect acls agent edge-7 -o strimzi | kubectl apply -n kafka -f -"
        })
public final class AclsCommand extends BaseCommand {
    /** The tool that the rights are written for. */
    enum Format {
        commands,
        strimzi
    }

    @Parameters(index = "0", paramLabel = "ROLE", description = "One of ${COMPLETION-CANDIDATES}.")
    Role role = Role.agent;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "CLUSTER",
            converter = ClusterNameConverter.class,
            description = "The agent's cluster.")
    @Nullable
    String cluster;

    @Option(
            names = "--principal",
            paramLabel = "USER",
            description = "The Kafka principal (default: User:CLUSTER for an agent, else User:qonnect-ROLE).")
    @Nullable
    String principal;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "One of ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    Format output = Format.commands;

    @Option(
            names = "--kafka",
            paramLabel = "NAME",
            description = "With -o strimzi: the name of the Kafka object"
                    + " (default: the one whose service $QONNECT_BOOTSTRAP_SERVERS names).")
    @Nullable
    String kafka;

    @Option(
            names = "--broker-settings",
            description =
                    "Also allow reading the settings of the brokers, which leads, Streams and doctor then check."
                            + " This is a permission on the whole Kafka cluster; the commands grant it only if the cluster has one already.")
    boolean brokerSettings;

    @Override
    public Integer call() {
        if (kafka != null && output != Format.strimzi) {
            throw RequestFailed.usage("--kafka goes with -o strimzi; kafka-acls.sh finds Kafka by $KAFKA.");
        }
        if ((role == Role.agent) != (cluster != null)) {
            throw RequestFailed.usage(
                    "CLUSTER says whose agent it is: give it with the role agent, and with no other.");
        }
        if (brokerSettings && !role.checksBrokers()) {
            throw RequestFailed.usage(
                    "The role " + role + " reads no settings of brokers. Leave --broker-settings out.");
        }
        String clusterName = cluster == null ? "" : cluster;
        if (role == Role.agent && !DnsLabel.is(clusterName)) {
            throw RequestFailed.refused("CLUSTER is \"" + clusterName
                    + "\"; it must be the name that the cluster joined with, a DNS label.");
        }
        String principalName =
                principal != null ? principal : "User:" + (role == Role.agent ? clusterName : "qonnect-" + role);
        console()
                .raw(
                        output == Format.strimzi
                                ? strimzi(clusterName, principalName)
                                : script(clusterName, principalName));
        return ExitCode.OK;
    }

    private String script(String clusterName, String principalName) {
        return KafkaAcls.script(role, clusterName, principalName)
                + (brokerSettings ? KafkaAcls.brokerSettingsScript(principalName) : "");
    }

    private String strimzi(String clusterName, String principalName) {
        String owner = kafka != null
                ? kafka
                : StrimziUserGenerator.kafkaAt(System.getenv().getOrDefault(KafkaConnectionSettings.SERVERS, ""));
        if (!DnsLabel.is(owner)) {
            throw RequestFailed.refused("--kafka is \"" + owner + "\"; it must be the name of a Kafka object.");
        }
        List<KafkaAcls.AclRule> rules = KafkaAcls.of(role, clusterName);
        return StrimziUserGenerator.yaml(
                        brokerSettings ? KafkaAcls.withBrokerSettings(rules) : rules, principalName, owner)
                .orElseThrow(() -> RequestFailed.refused("--principal is \"" + principalName
                        + "\"; for Strimzi it must be User:NAME or, with a certificate, User:CN=NAME, where NAME has"
                        + " lower-case letters, digits, dots and hyphens."));
    }
}

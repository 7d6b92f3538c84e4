package io.qonnect.cli.command.cluster;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.install.ChartValues;
import io.qonnect.client.install.OwnKafka;
import io.qonnect.client.kafka.SealingStatusReader;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code install} that say which Kafka members use, and how they reach it. */
final class BrokerOptions {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:([-.0-9A-Za-z]{1,253})|\\[([:0-9A-Fa-f]+)])(?::([0-9]{1,5}))?");

    @Option(names = "--node-port", description = "Open Kafka on a port of the nodes, instead of a load balancer.")
    boolean nodePort;

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description =
                    "Where members reach Kafka, best a DNS name. Default: the address of the load balancer, or of a node.")
    @Nullable
    String address;

    @Option(
            names = "--allow-from",
            paramLabel = "CIDR",
            split = ",",
            description = "The addresses that may connect to Kafka's load balancer. Default: anybody with a password.")
    List<String> allowed = new ArrayList<>();

    @Option(
            names = "--storage-class",
            paramLabel = "NAME",
            description = "For the volumes of Kafka and etcd. Default: the cluster's default.")
    @Nullable
    String storageClass;

    @Option(names = "--bootstrap-servers", paramLabel = "HOST:PORT", description = "Use this Kafka, and install none.")
    @Nullable
    String servers;

    @Option(
            names = InviteOptions.ADMIN_CONFIG,
            paramLabel = "FILE",
            description =
                    "Client settings of that Kafka's administrator, with which a SCRAM user is created for each role.")
    @Nullable
    String adminConfig;

    @Option(
            names = "--kafka-config",
            paramLabel = "FILE",
            description =
                    "Instead: client settings of one user for everything in this cluster, as a hosted Kafka gives them.")
    @Nullable
    String kafkaConfig;

    ChartValues values() {
        ChartValues values = new ChartValues();
        if (nodePort) {
            values.set("kafka.external.type", "NodePort");
        }
        if (!allowed.isEmpty()) {
            values.set("kafka.external.sourceRanges", allowed);
        }
        if (storageClass != null) {
            values.set("kafka.storageClass", storageClass).set("etcd.storageClass", storageClass);
        }
        if (address != null) {
            Matcher parts = ADDRESS.matcher(address);
            if (!parts.matches()) {
                throw RequestFailed.usage("--address is " + SafeText.quoted(address)
                        + "; it must be HOST or HOST:PORT, with an IPv6 address in brackets.");
            }
            values.set("kafka.external.host", Objects.requireNonNullElse(parts.group(1), parts.group(2)));
            Optional.ofNullable(parts.group(3))
                    .ifPresent(port -> values.set("kafka.external.port", Integer.valueOf(port)));
        }
        return values;
    }

    /** Returns the user's Kafka, after a login there; null = none is named. */
    @Nullable
    OwnKafka ownKafka() {
        if (servers == null) {
            if (adminConfig != null || kafkaConfig != null) {
                throw RequestFailed.usage("--admin-config and --kafka-config go with --bootstrap-servers.");
            }
            return null;
        }
        if (nodePort || address != null || !allowed.isEmpty()) {
            throw RequestFailed.usage(
                    "--node-port, --address and --allow-from are for the chart's broker, which --bootstrap-servers leaves out.");
        }
        if (adminConfig != null && kafkaConfig != null) {
            throw RequestFailed.usage("Give --admin-config or --kafka-config, not both.");
        }
        Map<String, String> settings = adminConfig != null
                ? InviteOptions.portableSettings(InviteOptions.ADMIN_CONFIG, adminConfig)
                : kafkaConfig != null ? InviteOptions.portableSettings("--kafka-config", kafkaConfig) : Map.of();
        SealingStatusReader.read(new KafkaConnectionSettings(servers, settings));
        return new OwnKafka(servers, settings, adminConfig != null);
    }
}

package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.backup.Backup;
import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.connections.etcd.LeaderElectionKeys;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@NeedsTools
@Tag("slow")
class RestoreIT {
    @TempDir
    Path folder;

    /**
     * Checks that a restore from backup restarts no pod. One application runs outside its best cluster, so a lead that
     * placed it from scratch would move it.
     */
    @Test
    void lossOfKafkaAndEtcdRestartsNoPod() throws IOException {
        afterLossOfKafkaAndEtcd((federation, operator, before) -> {
            String backup = before.backup().toString();
            assertThat(operator.attempt("backup").code())
                    .as("a backup of the empty Kafka")
                    .isEqualTo(ExitCode.NOT_ACCEPTED);
            eventually(() -> assertThat(operator.attempt("restore", "-f", backup, "--timeout", "2s")
                            .err())
                    .contains("run adopt-etcd"));
            assertThat(operator.get("apps")).isEmpty();
            operator.awaitClusters(2);
            operator.run("adopt-etcd", "qonnect", "--etcd", federation.etcdEndpoints());

            assertThat(operator.run("restore", "-f", backup)).contains("2 of 2 applications published");
            eventually(() -> assertThat(places(operator)).isEqualTo(before.places()));
            assertThat(Operator.pods(federation, null)).hasSize(2).isEqualTo(before.pods());
            assertThat(operator.run("restore", "-f", backup)).contains("0 of 2 applications published");
        });
    }

    /** Follows the runbook's entry LogBehind, for a user who has published from files instead of restoring. */
    @Test
    void publishingBeforeTheAdoptionOfEtcdCanBeRepaired() throws IOException {
        afterLossOfKafkaAndEtcd((federation, operator, before) -> {
            federation
                    .clusters()
                    .forEach(cluster -> operator.run(
                            "join", cluster.name(), "--tier", cluster.tier().name()));
            operator.awaitClusters(2);
            String name = "not-in-" + federation.clusters().get(0).name();
            Path file = folder.resolve(name + ".yaml");
            operator.run("publish", "-f", file.toString());
            eventually(() -> assertThat(places(operator)).anyMatch(place -> !place.endsWith("Pending")));
            assertThat(operator.attempt("doctor").out()).contains("adopt-etcd");

            operator.run("adopt-etcd", "qonnect", "--etcd", federation.etcdEndpoints());
            Files.writeString(file, Files.readString(file).replace("nginx:1.29", "nginx:1.30"));
            operator.run("publish", "-f", file.toString(), "--wait", "--timeout", "3m");

            assertThat(places(operator)).singleElement().asString().endsWith("Serving");
            assertThat(operator.attempt("doctor").out()).doesNotContain("adopt-etcd");
        });
    }

    /** What the federation ran before the loss. */
    private record StateBefore(Path backup, List<String> places, List<String> pods) {}

    private interface Recovery {
        void run(Federation federation, Operator operator, StateBefore before) throws IOException;
    }

    /** Runs two applications, replaces Kafka and etcd by empty ones, restarts all processes, and runs the recovery. */
    private void afterLossOfKafkaAndEtcd(Recovery recovery) throws IOException {
        try (Broker first = Broker.start("first", folder.resolve("first"), false);
                Federation federation = Federation.start(
                        Operator.simulated(folder, 2),
                        Map.of(KafkaConnectionSettings.SERVERS, first.bootstrapServers()),
                        Distribution.find(),
                        ProgressListener.SILENT)) {
            Operator operator = new Operator(first.bootstrapServers());
            operator.awaitClusters(2);
            raiseEpoch(federation);
            publishToEachCluster(operator, federation);
            StateBefore before = new StateBefore(
                    Files.writeString(folder.resolve("backup.jsonl"), operator.run("backup")),
                    places(operator),
                    Operator.pods(federation, null));

            first.kill();
            List<String> processes = federation.productNames();
            processes.forEach(name -> federation.product(name).kill());
            federation.etcd().replaceEmpty();
            try (Broker second = Broker.start("second", folder.resolve("second"), false)) {
                Map<String, String> kafka = Map.of(KafkaConnectionSettings.SERVERS, second.bootstrapServers());
                processes.forEach(name -> federation.startSuccessor(name, Distribution.find(), kafka));
                recovery.run(federation, new Operator(second.bootstrapServers()), before);
            }
        }
    }

    /**
     * Publishes two identical applications, each while a different cluster is the only uncordoned one. One application
     * therefore runs outside its best cluster.
     */
    private void publishToEachCluster(Operator operator, Federation federation) throws IOException {
        for (TestbedClusterSpec closed : federation.clusters()) {
            String name = "not-in-" + closed.name();
            Path file = Files.writeString(
                    folder.resolve(name + ".yaml"), Operator.application(name) + "  rescheduling: {cooldown: 1h}\n");
            operator.run("cordon", closed.name());
            operator.run("publish", "-f", file.toString());
            eventually(() -> assertThat(places(operator))
                    .anyMatch(place -> place.startsWith(name) && place.endsWith("Serving")));
            operator.run("uncordon", closed.name());
        }
    }

    /**
     * Raises the epoch that the agents have seen, so that it is higher than any epoch that a new, empty etcd would
     * grant.
     */
    private static void raiseEpoch(Federation federation) {
        new EtcdHttpClient(federation.etcdEndpoints()).put(LeaderElectionKeys.base("qonnect"), "100");
        federation.lead(1).terminate();
        federation.startSuccessor("lead-1", Distribution.find(), Map.of()).awaitReady();
    }

    private static List<String> places(Operator operator) {
        return operator.get("components").stream()
                .map(component -> Stream.of("application", "cluster", "state")
                        .map(field -> component.path(field).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    static List<Release> releasesWithBackup() throws IOException {
        return Release.all().stream()
                .filter(release -> Files.exists(release.backup()))
                .toList();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("releasesWithBackup")
    void restoresTheBackupOfARelease(Release release) throws IOException {
        int members = release.shown("clusters").size();
        int applications = release.shown("apps").size();
        try (Federation federation =
                Federation.start(Operator.simulated(folder, members), Distribution.find(), ProgressListener.SILENT)) {
            Operator operator = new Operator(federation.bootstrapServers());
            operator.awaitClusters(members);

            // restore leaves known clusters alone, and spread components need the labels of the backup
            for (ClusterRegistration cluster :
                    Backup.parse(Files.readString(release.backup())).clusters()) {
                cluster.labels()
                        .forEach((key, value) ->
                                operator.run("set", "cluster", cluster.name(), "label." + key + "=" + value));
            }

            // these clusters are new, and have no data
            assertThat(operator.run("restore", "-f", release.backup().toString(), "--allow-empty-data"))
                    .contains(applications + " of " + applications + " applications published");

            List<String> released = states(release.shown("components").valueStream());
            eventually(() -> assertThat(states(operator.get("components").stream()))
                    .containsExactlyInAnyOrderElementsOf(released));
        }
    }

    private static List<String> states(Stream<JsonNode> components) {
        return components
                .map(component -> Stream.of("application", "component", "state")
                        .map(field -> component.path(field).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }
}

package io.qonnect.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.Main;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The first steps of a user: start QONNECT on a Kafka cluster and publish an application. */
final class FirstApplication {
    private static final String CLUSTER = "cloud-energy";

    private FirstApplication() {}

    /**
     * Publishes an application and checks that it runs in a simulated cluster.
     *
     * @param kafka settings for the connection to Kafka
     * @param folder directory for data and logs of all processes except Kafka
     */
    static void runsWith(Map<String, String> kafka, Path folder) throws IOException {
        FederationOptions options = FederationOptions.paper(folder)
                .withClusterKind(ClusterKind.sim)
                .withMembers(1)
                .withLeads(1)
                .withStreams(1);
        Path file = Files.writeString(folder.resolve("hello.yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: hello}
                spec:
                  components:
                  - name: web
                    manifests:
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: web}
                      spec:
                        selector: {matchLabels: {app: web}}
                        template:
                          metadata: {labels: {app: web}}
                          spec: {containers: [{name: web, image: "registry.example/web:1"}]}
                """);
        try (Federation federation =
                Federation.start(options, kafka, Distribution.find(), line -> System.out.println(line))) {
            List<String> command = new ArrayList<>(List.of("publish", "-f", file.toString(), "--wait"));
            command.addAll(List.of("--bootstrap-servers", federation.bootstrapServers()));
            if (kafka.containsKey(KafkaConnectionSettings.FILE)) {
                command.addAll(List.of("--kafka-config", kafka.get(KafkaConnectionSettings.FILE)));
            }

            // a cluster counts as ready only after a few heartbeats of its agent
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                StringWriter said = new StringWriter();
                int code = Main.run(new PrintWriter(said), new PrintWriter(said), command.toArray(String[]::new));
                assertThat(code).as(said.toString()).isZero();
            });
            assertThat(federation.member(CLUSTER).view().get(ApiResource.DEPLOYMENTS, "hello", "web"))
                    .hasValueSatisfying(web ->
                            assertThat(DeploymentAvailability.isAvailable(web)).isTrue());
        }
    }
}

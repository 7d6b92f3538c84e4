package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Operator;
import io.qonnect.kb.record.Sha256;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a password through a federation that seals: it reaches pods on real nodes, and occurs nowhere on the way. */
@NeedsRealNodes
@Tag("slow")
class SealingIT {
    private static final String PASSWORD = "marked-" + UUID.randomUUID();
    private static final String SECOND = PASSWORD + "-second";
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %s}}";

    /** The files that the test itself writes with the password, as a user would. */
    @TempDir
    Path inputs;

    @Test
    void thePasswordReachesThePodAndNothingElse() throws Exception {
        try (RealFederation real = RealFederation.start(
                Distribution.find(),
                options -> options.withLeads(1).withStreams(1).withSealing(true))) {
            real.awaitClusters();
            BusyboxApplication shop = new BusyboxApplication(real, "shop", "shop");
            String first = file("shop", PASSWORD);
            publish(real, first);
            long generation = shop.status().path("generation").asLong();
            List<String> pods = Operator.pods(real.federation(), "shop");

            publish(real, first);
            assertThat(shop.status().path("generation").asLong()).isEqualTo(generation);
            assertThat(Operator.pods(real.federation(), "shop")).isEqualTo(pods);

            publish(real, file("shop", SECOND));
            real.run("rollback", "shop/shop", "--wait", "--timeout", "4m");
            applyInHub(real);
            failOver(real, shop);

            PasswordSearch search = new PasswordSearch(PASSWORD);
            assertThat(search.inTopics(real.federation().broker().access())).isEmpty();
            assertThat(real.run("backup"))
                    .contains(SealedValue.PREFIX)
                    .matches(backup -> !search.isIn(backup.getBytes(StandardCharsets.UTF_8)));
            assertThat(search.inFiles(real.folder(), file -> file.toString().endsWith(".log")))
                    .isEmpty();
            assertThat(search.inFiles(real.folder().resolve("hub"), file -> true))
                    .isEmpty();
            assertThat(search.inFiles(real.folder(), file -> file.toString().endsWith(".wal")))
                    .as("the members' etcd, which shows that the search works")
                    .isNotEmpty();
        }
    }

    private static void publish(RealFederation real, String file) {
        real.run("publish", "-f", file, "--wait", "--timeout", "4m");
    }

    private void applyInHub(RealFederation real) throws IOException {
        LocalHubCluster hub = real.federation().startHub(ProgressListener.SILENT);
        real.federation().startGateway(Distribution.find(), hub.environment());
        ClusterApiClient api = hub.cluster().view();
        api.create(
                ApiResource.NAMESPACES,
                null,
                BusyboxApplication.parse("{apiVersion: v1, kind: Namespace, metadata: {name: bank}}"));
        Path sealed = Files.writeString(inputs.resolve("sealed.yaml"), real.run("seal", "-f", file("bank", PASSWORD)));
        kubectl(hub, "apply", "-f", sealed.toString());
        kubectl(hub, "wait", "--namespace=bank", "--for=condition=Ready", "qapp/bank", "--timeout=4m");
    }

    private void kubectl(LocalHubCluster hub, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "kubectl", "--kubeconfig", hub.cluster().kubeconfig().toString(), "--cache-dir", inputs.toString()));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(inputs, "kubectl", ".log");
        try (ChildProcess kubectl =
                ChildProcess.start(new ChildProcessSpec("kubectl", command, Map.of(), log, false))) {
            assertThat(kubectl.waitExit(RealFederation.PATIENCE) && kubectl.exitCode() == 0)
                    .as(Files.readString(log))
                    .isTrue();
        }
    }

    private static void failOver(RealFederation real, BusyboxApplication shop) throws IOException {
        String lost = shop.status().at("/clusters/main").asText();
        real.federation().killCluster(lost);
        real.await(
                "a pod in another cluster has the password",
                () -> real.federation().clusterNames().stream()
                        .anyMatch(cluster -> !cluster.equals(lost)
                                && !shop.readyPods(cluster).isEmpty()));
    }

    /** Writes an application whose pod is ready only while its volume has the password. A hash, which only this test makes, stands for it. */
    private String file(String name, String password) throws IOException {
        String check = "sha256sum /volume/password | grep -q " + Sha256.hex(password.getBytes(StandardCharsets.UTF_8));
        String deployment = BusyboxApplication.deployment("secret: {secretName: db}", BusyboxApplication.IDLE, check)
                .replace('\n', ' ');
        return Files.writeString(Files.createTempFile(inputs, name, ".yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: %1$s, namespace: %1$s}
                spec:
                  components:
                    - name: main
                      tier: [fog, edge]
                      manifests:
                        - %2$s
                        - %3$s
                """.formatted(
                                name, deployment, SECRET.formatted(password)))
                .toString();
    }
}

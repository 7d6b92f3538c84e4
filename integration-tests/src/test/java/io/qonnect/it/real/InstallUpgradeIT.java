package io.qonnect.it.real;

import static io.qonnect.it.real.BareClusters.FIRST;
import static io.qonnect.it.real.BareClusters.join;
import static io.qonnect.it.real.BareClusters.kubectl;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Release;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.images.TestbedImages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes over the chart {@code qonnect} of the last release without {@code install}, lets a second cluster join, and goes on to another Kafka. */
@NeedsRealNodes
@Tag("slow")
class InstallUpgradeIT {
    @Test
    void restartsNoPodOfAnApplication(@TempDir Path folder) throws IOException {
        Path old = new Release(Path.of("../cli/src/test/released/e302bfdc"))
                .build()
                .home();
        TestbedImages images = TestbedImages.ofUser(ProgressListener.SILENT);
        TestbedImages.ProductImage control = images.control(old);
        TestbedImages.ProductImage agent = images.agent(old);
        try (BareClusters site = new BareClusters(folder, "dublin")) {
            site.cluster(FIRST).importImage(control.archive());
            site.cluster(FIRST).importImage(agent.archive());
            site.shell.with("OLD", old).run("""
    cp -r $OLD/charts/qonnect chart && mkdir chart/charts && cp -r $OLD/charts/qonnect-* chart/charts
    helm install qonnect chart --kube-context paris -n qonnect-system --create-namespace --wait --set control.image.repository=%s,control.image.tag=%s,agent.image.repository=%s,agent.image.tag=%s
    sed 's/^    manifests:/&\\n    - {apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {KEY: made-up}}/; s/^\\( *\\)image: .*/&\\n\\1envFrom: [{secretRef: {name: key}}]/' $OLD/examples/hello.yaml >hello.yaml
    %s exec -i deployment/qonnect-streams -- qonnect publish -f - --wait <hello.yaml
    """.formatted(
                            TestbedImages.CONTROL, control.tag(), TestbedImages.AGENT, agent.tag(), kubectl(FIRST)));
            List<String> pods = site.pods("hello");

            site.shell.run(site.install("local") + " --node-port --registry " + InstalledArtifacts.REGISTRY);
            site.shell.run(join("dublin"));
            Awaitility.await()
                    .during(Duration.ofSeconds(20))
                    .pollInterval(Duration.ofSeconds(5))
                    .untilAsserted(
                            () -> assertThat(site.pods("hello")).hasSize(1).isEqualTo(pods));

            Map<String, String> operator = site.kafkaSettings(FIRST, "operator");
            site.shell.run("qonnect install local --kube-context paris --renew passwords");
            assertThat(site.kafkaSettings(FIRST, "operator")).isNotEqualTo(operator);
            assertThat(site.pods("hello")).isEqualTo(pods);
            moveToAnotherKafka(site, folder);
            assertThat(site.pods("hello")).isEqualTo(pods);
            site.shell.run("qonnect drain local --wait");
            site.awaitHello("dublin");
        }
    }

    private static void moveToAnotherKafka(BareClusters site, Path folder) {
        site.shell.run(
                "qonnect set cluster dublin label.rack=seven\nqonnect backup >backup.jsonl\nhelm uninstall qonnect -n qonnect-system --kube-context paris");
        KafkaUsers users = new KafkaUsers(
                folder, CertificateAuthority.create("authority", folder.resolve("certificates")), List.of());
        String servers = " --bootstrap-servers " + site.startBroker(users).bootstrapServers();
        Path admin = users.clientFile(KafkaUsers.ADMIN);
        CompletableFuture<String> restore = CompletableFuture.supplyAsync(
                () -> site.shell.run("qonnect restore -f backup.jsonl --timeout 5m" + servers + " --kafka-config "
                        + admin + " >restore.log"),
                Thread.ofPlatform().daemon()::start);
        Awaitility.await()
                .untilAsserted(() -> assertThat(site.shell.folder().resolve("restore.log"))
                        .content()
                        .contains("registered"));
        site.shell.run(site.install("local") + servers + " --admin-config " + admin);
        site.shell.run(join("dublin") + " --renew");
        restore.join();
        Awaitility.await()
                .untilAsserted(
                        () -> assertThat(site.shell.run("qonnect get apps")).contains("Serving"));
        assertThat(site.shell.run("qonnect describe cluster dublin")).contains("rack=seven");
    }
}

package io.qonnect.it.real;

import static io.qonnect.it.real.BareClusters.FIRST;
import static io.qonnect.it.real.BareClusters.join;
import static io.qonnect.it.real.UserShell.print;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.real.GuestbookClient.Answer;
import io.qonnect.it.real.GuestbookClient.Write;
import io.qonnect.testbed.federation.IstioInstaller;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a tenant's split chart in a mesh of three networks that {@code install} and {@code join} have connected. A client writes
 * through Istio's ingress gateway while the database is drained into another storage class, and the web server's cluster is killed.
 */
@NeedsRealNodes
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class ChartInMeshIT {
    private static final String HOST = "guestbook.example.org";
    private static final String WAIT = " --wait --timeout 8m";
    private static final String CLASS = """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: %s}
            provisioner: testbed.qonnect.io/local-path
            volumeBindingMode: WaitForFirstConsumer
            """;
    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: guestbook}
            spec:
              source: {chart: ./guestbook, values: {storageClass: fast}, split: true}
              namespaceLabels: {istio-injection: enabled}
              qos: {algorithm: Proportional, weights: {cost: 1}}
              components:
              - {name: db, tier: edge, data: {store: store, maxPause: 3m}, manifestFiles: [store.yaml]}
              - name: web
                tier: edge
                entry: {policy: Stays, cluster: paris}
                manifests:
                - {apiVersion: security.istio.io/v1, kind: PeerAuthentication, metadata: {name: default}, spec: {mtls: {mode: STRICT}}}
                - apiVersion: networking.istio.io/v1
                  kind: Gateway
                  metadata: {name: web}
                  spec:
                    selector: {istio: ingressgateway}
                    servers: [{port: {number: 80, name: http, protocol: HTTP}, hosts: [%1$s]}]
                - apiVersion: networking.istio.io/v1
                  kind: VirtualService
                  metadata: {name: web}
                  spec: {hosts: [%1$s], gateways: [web], http: [{route: [{destination: {host: web}}]}]}
            """.formatted(HOST);

    @Test
    void losesNoWriteAndFailsRequestsOnlyWhileAPartIsDown(@TempDir Path folder) throws IOException {
        IstioImages istio = IstioImages.build(UserShell::print);
        try (BareClusters site = new BareClusters(folder, "dublin", "london")) {
            site.startMesh(istio);
            Folders.write(
                    site.shell.folder().resolve("store.yaml"), site.startStore().secretManifest("store"));
            install(site);
            publish(site);
            try (GuestbookClient client =
                    GuestbookClient.throughGateway(IstioInstaller.ingressAddress(site.cluster(FIRST)), HOST)) {
                exercise(site, client);
            }
        }
    }

    private static void install(BareClusters site) {
        site.shell.run(site.install(FIRST) + " --node-port --fact price='9 USD/h'" + site.meshOptions(FIRST));
        joinWithOwnClass(site, "dublin", "0.01");
        joinWithOwnClass(site, "london", "1");
        site.shell.run("qonnect set tenant guestbook --hosts " + HOST
                + " --components 3 --cpu 1 --memory 1Gi --storage 1Gi --enforce true"
                + " --allow storageClasses=fast --kinds Gateway.networking.istio.io");
    }

    private static void joinWithOwnClass(BareClusters site, String name, String price) {
        Folders.write(site.shell.folder().resolve("class.yaml"), CLASS.formatted("local-path-" + name));
        site.shell.run("kubectl --context " + name + " create -f class.yaml");
        site.shell.run(join(name)
                + site.meshOptions(name)
                + " --fact price='%s USD/h' --set map.storageClasses.fast=local-path-%s".formatted(price, name));
    }

    private static void publish(BareClusters site) {
        Folders.write(site.shell.folder().resolve("application.yaml"), APPLICATION);
        site.shell.run("cp -r $EXAMPLES/chart/guestbook .\nqonnect publish -f application.yaml" + WAIT);
        assertDatabaseIn(site, "dublin");
    }

    private static void exercise(BareClusters site, GuestbookClient client) {
        assertThat(failuresDuring(client, () -> site.shell.run("qonnect move guestbook/web london" + WAIT)))
                .isEmpty();

        assertThat(failuresDuring(client, () -> site.shell.run("qonnect drain dublin" + WAIT)))
                .as("the web server cannot reach the stopped database")
                .isNotEmpty()
                .allMatch(ChartInMeshIT::isFromDatabaseClient);
        assertDatabaseIn(site, "london");

        assertThat(failuresDuring(client, () -> site.shell.run("""
                        qonnect uncordon dublin
                        qonnect move guestbook/web dublin%s
                        qonnect move guestbook/web --hand-back
                        qonnect describe app guestbook
                        qonnect doctor""".formatted(WAIT))))
                .isEmpty();

        assertThat(failuresDuring(client, () -> killAndAwaitFailover(site)))
                .as("the gateway cannot reach the killed web server")
                .isNotEmpty()
                .noneMatch(ChartInMeshIT::isFromDatabaseClient);

        site.shell.run("qonnect publish -f application.yaml --set schema=2" + WAIT);
        client.assertServes("1", "2");
    }

    private static void killAndAwaitFailover(BareClusters site) {
        print("dublin is killed");
        site.cluster("dublin").kill();
        Awaitility.await()
                .atMost(RealFederation.PATIENCE)
                .until(() -> site.cluster("london").view().list(ApiResource.PODS, "guestbook", "app=web").stream()
                        .anyMatch(MeshShop::isReady));
    }

    /** Takes a step, waits until writes succeed, and returns the answers to those that failed. */
    private static List<Answer> failuresDuring(GuestbookClient client, Runnable step) {
        Instant begun = Instant.now();
        step.run();
        client.assertServes("1");
        List<Write> writes = client.writesSince(begun);
        List<Write> failed =
                writes.stream().filter(write -> !write.answer().isOk()).toList();
        Duration downtime = failed.isEmpty()
                ? Duration.ZERO
                : Duration.between(failed.get(0).sent(), failed.getLast().answered());
        print("step: %s of %s requests failed within %s ms: %s"
                .formatted(
                        failed.size(),
                        writes.size(),
                        downtime.toMillis(),
                        failed.stream().collect(Collectors.groupingBy(Write::answer, Collectors.counting()))));
        return failed.stream().map(Write::answer).toList();
    }

    /** Returns whether the web server has answered, with an error of {@code psql}. */
    private static boolean isFromDatabaseClient(Answer answer) {
        return answer.text().matches("(?s)(psql|FATAL|server closed).*");
    }

    private static void assertDatabaseIn(BareClusters site, String cluster) {
        String get = "kubectl --context " + cluster + " -n guestbook get ";
        assertThat(site.shell.run(get + "pvc data-db-0 -o jsonpath={.spec.storageClassName}"))
                .isEqualTo("local-path-" + cluster);
        assertThat(site.shell.run(get + "pod db-0 -o jsonpath={.spec..name}")).contains("istio-proxy");
        assertThat(site.shell.run(get + "resourcequota -o name")).isNotBlank();
    }
}

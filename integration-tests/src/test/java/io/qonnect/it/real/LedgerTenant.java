package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;

/**
 * A tenant with an enforced quota, whose pipeline logs in to the gateway. Its application is a PostgreSQL that moves with its
 * data, and a client writes to it all the time.
 */
final class LedgerTenant implements AutoCloseable {
    static final AppKey APPLICATION = AppKey.parse("ledger");

    private static final String TENANT = """
            apiVersion: qonnect.io/v1alpha1
            kind: Tenant
            metadata: {name: ledger}
            spec:
              clusters: [%s, %s]
              quota: {components: 2, cpu: 2, memory: 4Gi, storage: 5Gi}
            """;

    private static final String DOCUMENT = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: ledger}
            spec:
              qos: {algorithm: Proportional, weights: {cost: 1}}
              components:
              - name: db
                data: {store: db-store, maxPause: 2m, keepOld: 168h}
                manifests:
                - %s
            """;

    final RecordingClient client;

    private final RecommendedInstallation installation;
    private final Database database = new PostgresDatabase();
    private final DatabasePodWatcher pods;

    /** Creates the tenant, and returns when the first write is acknowledged. */
    LedgerTenant(RecommendedInstallation installation) throws IOException {
        this.installation = installation;
        pods = new DatabasePodWatcher(
                InstallationSite.CLUSTERS.stream()
                        .map(name -> installation.site.cluster(name).view())
                        .toList(),
                APPLICATION.namespace());
        client = new RecordingClient(database, pods);
        UserShell team = installation.team;
        Folders.write(
                team.folder().resolve("tenant.yaml"), TENANT.formatted(InstallationSite.FOG, InstallationSite.EDGE));
        Folders.write(
                team.folder().resolve("ledger.yaml"),
                DOCUMENT.formatted(installation.site.store.secretManifest("db-store"))
                        + database.manifests().indent(4));
        installation.operator.run("""
                kubectl apply -f tenant.yaml
                kubectl wait --for=condition=Ready qtenant/ledger %s
                kubectl create namespace ledger
                kubectl --namespace ledger create serviceaccount pipeline
                kubectl --namespace ledger create rolebinding pipeline --clusterrole qonnect-editor --serviceaccount ledger:pipeline
                """.formatted(RecommendedInstallation.TIMEOUT));
        team.run("""
                qonnect login %s --ca-file ca.crt --token-command 'kubectl --namespace ledger create token pipeline'
                qonnect publish -f ledger.yaml --wait %s
                """.formatted(installation.gatewayUrl, RecommendedInstallation.TIMEOUT));
        assertThat(team.run("qonnect get apps")).contains("ledger").doesNotContain("shop");
        database.grow(pods.awaitReady().address(), 10);
        client.start();
        client.awaitWrite();
    }

    /** Returns the cluster that has the data. */
    String home() {
        return installation
                .view()
                .decisionState()
                .decision(APPLICATION)
                .orElseThrow()
                .homes()
                .getOrDefault("db", "none");
    }

    /** Asserts that every container of the database has had all earlier acknowledged writes, and that its files are sound. */
    void assertIntact() throws IOException {
        client.awaitWrite();
        client.assertNothingLost();
        assertThat(pods.overlaps()).as("pods that ran at the same time").isEmpty();
        database.assertSound(pods.awaitReady().address());
    }

    @Override
    public void close() {
        client.close();
        pods.close();
    }
}

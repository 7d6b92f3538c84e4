package io.qonnect.it.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.changes.input.rendering.InstalledProgram;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Publishes a real PostgreSQL from a chart that generates its password, and logs in after each step. */
@NeedsRealNodes
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChartPasswordIT {
    private static final String CHART = "src/test/resources/charts/postgres";
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final String TIMEOUT = "--timeout=" + RealFederation.PATIENCE.toSeconds() + "s";

    private final DataFederation federation = DataFederation.shared();
    private final RealFederation real = federation.real();
    private final Set<String> published = new HashSet<>();

    ChartPasswordIT() throws IOException {}

    /** Deletes the test's database, which would otherwise hold up a later test's drain of its cluster. */
    @AfterEach
    void deleteApplications() {
        published.forEach(name -> real.run("delete", "app", name, "--wait", TIMEOUT));
        published.clear();
    }

    @Test
    void clientLogsInAfterEachPublishingAndAfterAMove() throws IOException {
        String name = "ledger";
        Path store = Files.writeString(
                real.folder().resolve("store.json"),
                Json.text(Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "Secret",
                        "metadata",
                        Map.of("name", "store"),
                        "stringData",
                        federation.store().secret())));
        String data = "-f " + store + " --data store=store,maxPause=2m";
        try (DatabasePodWatcher pods = new DatabasePodWatcher(real.federation(), name)) {
            publish(name, data);
            query(pods, name, "CREATE TABLE notes AS SELECT 'first' AS note");
            assertThatThrownBy(() ->
                            PostgresDatabase.queryWithPassword(pods.awaitReady().address(), "wrong", "SELECT 1"))
                    .hasMessageContaining("password authentication failed");

            publish(name, data);
            assertThat(query(pods, name, "SELECT note FROM notes")).isEqualTo("first");
            assertThat(pods.containers()).hasSize(1);

            publish(name, data + " --set maxConnections=77");
            assertThat(query(pods, name, "SHOW max_connections")).isEqualTo("77");

            String source = pods.awaitReady().cluster();
            try {
                real.run("drain", source, "--wait", TIMEOUT);
            } finally {
                real.run("uncordon", source);
            }
            assertThat(pods.awaitReady().cluster()).isNotEqualTo(source);
            assertThat(query(pods, name, "SELECT note FROM notes")).isEqualTo("first");
        }
    }

    @Test
    void clientLogsInAfterAReleaseOfHelmIsAdopted() throws IOException {
        String name = "adopted";
        String kubeconfig =
                "--kubeconfig=" + real.federation().member(DataFederation.FOG).kubeconfig();
        InstalledProgram kubectl = new InstalledProgram("kubectl", "https://kubernetes.io/docs/tasks/tools/");
        InstalledProgram helm = new InstalledProgram("helm", "https://helm.sh/docs/intro/install/");
        helm.run(CHART, List.of("install", name, CHART, "-n", name, "--create-namespace", kubeconfig));
        kubectl.run(name, List.of("label", "namespace", name, "qonnect.io/applications=allowed", kubeconfig));
        Path release = Files.writeString(
                real.folder().resolve("release.yaml"),
                helm.run(CHART, List.of("get", "manifest", name, "-n", name, kubeconfig))
                        .output());
        try (DatabasePodWatcher pods = new DatabasePodWatcher(real.federation(), name)) {
            query(pods, name, "CREATE TABLE notes AS SELECT 'first' AS note");

            for (String options : List.of("--adopt", "--keep-from " + release, "--set maxConnections=77")) {
                publish(name, options + " --cluster " + DataFederation.FOG);
                assertThat(query(pods, name, "SELECT note FROM notes"))
                        .as(options)
                        .isEqualTo("first");
            }
            assertThat(real.run("get", "app", name, "-o", "yaml")).doesNotContain("ignoreDifferences");
        }
    }

    private void publish(String name, String options) {
        published.add(name);
        real.run(String.join(" ", "publish -f", CHART, "--name", name, options, "--wait", TIMEOUT)
                .split(" "));
    }

    /** Logs in as a client pod would: with the password that the Secret beside the database has now. */
    private String query(DatabasePodWatcher pods, String namespace, String sql) throws IOException {
        var pod = pods.awaitReady();
        JsonNode secret = real.federation()
                .member(pod.cluster())
                .view()
                .get(SECRETS, namespace, "db")
                .orElseThrow();
        String password = new String(
                Base64.getDecoder().decode(secret.at("/data/password").asText()), UTF_8);
        return PostgresDatabase.queryWithPassword(pod.address(), password, sql);
    }
}

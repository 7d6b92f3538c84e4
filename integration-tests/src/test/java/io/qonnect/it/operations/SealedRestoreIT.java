package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.keys.FileKeyringStore;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.HttpProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a sealed backup into a new installation, which has made a key of its own. */
@NeedsTools
@Tag("slow")
class SealedRestoreIT {
    private static final String SECRET =
            "    - {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter2}}\n";

    @TempDir
    Path folder;

    @Test
    void restoreNeedsTheOldKeysAndTheirLossIsReported() throws Exception {
        FederationOptions lost = Operator.simulated(folder.resolve("lost"), 1).withSealing(true);
        String backup = backUp(lost).toString();
        String oldKey =
                Keyring.parse(Files.readString(lost.keysFile())).newest().id();

        FederationOptions options =
                Operator.simulated(folder.resolve("new"), 1).withSealing(true).withMetrics(true);
        try (Federation federation = Federation.start(options, Distribution.find(), ProgressListener.SILENT)) {
            Operator operator = awaitSealing(federation);
            Operator.Result refused = operator.attempt("restore", "-f", backup);
            assertThat(refused.code()).as(refused.err()).isEqualTo(ExitCode.NOT_ACCEPTED);
            assertThat(refused.err()).contains("needs the key " + oldKey + " for the Secrets of shop.");
            assertThat(operator.get("apps")).isEmpty();
            assertThat(operator.attempt("restore", "-f", backup, "--skip-missing-keys")
                            .out())
                    .contains("1 of 2 applications published");

            new KeyringEditor(new FileKeyringStore(options.keysFile()))
                    .merge(Keyring.parse(Files.readString(lost.keysFile())));
            eventually(() -> assertThat(operator.run("keys", "list")).contains(oldKey));
            assertThat(operator.run("restore", "-f", backup)).contains("1 of 2 applications published");
            ClusterApiClient member =
                    federation.member(federation.clusterNames().get(0)).view();
            eventually(() -> assertThat(member.get(new ApiResource("v1", "secrets"), "shop", "db")
                            .map(JsonNode::toString)
                            .orElse(""))
                    .containsAnyOf("hunter2", "aHVudGVyMg=="));
            assertThat(operator.attempt("doctor").out()).contains("Secrets are sealed for the key");

            Path moved = Files.move(options.keysFile(), folder.resolve("moved.json"));
            eventually(() -> assertThat(operator.attempt("doctor").out()).contains("Streams lacks the keys"));
            for (String process : List.of("lead-1", "streams-1")) {
                String metrics = "http://" + federation.metricsAddresses().get(process) + "/metrics";
                eventually(() -> assertThat(List.of("qonnect_sealing_key_file_usable 0.0", "qonnect_sealing_keys 2.0"))
                        .as(process)
                        .allMatch(line -> HttpProbe.answers(metrics, line)));
            }
            assertThat(operator.attempt(
                                    "keys",
                                    "create",
                                    "--file",
                                    options.keysFile().toString())
                            .code())
                    .isEqualTo(ExitCode.REFUSED);
            Files.move(moved, options.keysFile());
            eventually(() -> assertThat(operator.attempt("doctor").out()).contains("Secrets are sealed for the key"));
        }
    }

    /** Returns the backup of a federation with two applications, of which {@code shop} has a Secret. */
    private Path backUp(FederationOptions options) throws IOException {
        try (Federation federation = Federation.start(options, Distribution.find(), ProgressListener.SILENT)) {
            Operator operator = awaitSealing(federation);
            for (String application : List.of(
                    Operator.application("blog"),
                    Operator.application("shop").replace("    manifests:\n", "    manifests:\n" + SECRET))) {
                operator.run(
                        "publish",
                        "-f",
                        Files.writeString(folder.resolve("application.yaml"), application)
                                .toString(),
                        "--wait");
            }
            Operator.Result backup = operator.attempt("backup");
            assertThat(backup.err())
                    .contains("open only with the key "
                            + new KeyringEditor(new FileKeyringStore(options.keysFile()))
                                    .keys()
                                    .newest()
                                    .id());
            assertThat(backup.out()).doesNotContain("hunter2");
            return Files.writeString(folder.resolve("backup.jsonl"), backup.out());
        }
    }

    private static Operator awaitSealing(Federation federation) {
        Operator operator = new Operator(federation.bootstrapServers());
        operator.awaitClusters(1);
        eventually(() -> operator.run("keys", "public"));
        return operator;
    }
}

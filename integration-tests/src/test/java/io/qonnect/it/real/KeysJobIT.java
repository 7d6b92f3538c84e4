package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Turns sealing on as the manual says, on real nodes: the Job runs in its image, and the kubelet brings its Secret to the pods. */
@NeedsRealNodes
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class KeysJobIT {
    @Test
    void oneValueOfTheChartMakesStreamsAnnounceAKey() throws Exception {
        try (RealFederation real = RealFederation.start(
                Distribution.find(), options -> options.withMembers(1).withLeads(1))) {
            real.awaitClusters();
            String kubeconfig = real.federation()
                    .member(real.federation().clusterNames().get(0))
                    .kubeconfig()
                    .toString();
            long begun = System.nanoTime();

            run(
                    kubeconfig,
                    ExternalToolProvider.ofUser().helm().toString(),
                    "upgrade",
                    "qonnect-1",
                    "../charts/qonnect-control",
                    "--reuse-values",
                    "--set",
                    "sealing.enabled=true");
            run(
                    kubeconfig,
                    "kubectl",
                    "wait",
                    "job",
                    "-l",
                    "app.kubernetes.io/component=keys",
                    "--for",
                    "condition=Complete",
                    "--timeout",
                    "3m");
            Operator operator = new Operator(real.federation().bootstrapServers());
            real.await(
                    "Streams announces a key",
                    () -> operator.attempt("keys", "list").code() == ExitCode.OK);

            System.out.printf(
                    Locale.ROOT, "[keys] announced %.1f s after helm upgrade%n", (System.nanoTime() - begun) / 1e9);
            String key = PublicSealingKey.parse(operator.run("keys", "public").strip())
                    .id();
            assertThat(run(kubeconfig, "kubectl", "logs", "-l", "app.kubernetes.io/component=keys"))
                    .contains("Created the key " + key);
        }
    }

    private static String run(String kubeconfig, String... command) throws IOException, InterruptedException {
        List<String> line = Stream.concat(
                        Stream.of(command), Stream.of("--kubeconfig", kubeconfig, "--namespace", "qonnect"))
                .toList();
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", line, output).isZero();
        return output;
    }
}

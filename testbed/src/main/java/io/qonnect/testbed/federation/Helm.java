package io.qonnect.testbed.federation;

import io.qonnect.testbed.TestbedException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Installs charts with Helm.
 *
 * @param program path of the {@code helm} program
 * @param charts folder of the project's charts
 */
record Helm(Path program, Path charts) {
    /** Installs or upgrades a release; does not wait for its pods. */
    void install(String chart, String release, String namespace, Path kubeconfig, Map<String, Object> values) {
        List<String> flags = new ArrayList<>();
        values.forEach((name, value) -> flags.addAll(List.of(
                value instanceof String ? "--set-string" : "--set",
                name + "=" + value.toString().replace(",", "\\,"))));
        install(charts.resolve(chart), release, namespace, kubeconfig, flags);
    }

    /** Installs or upgrades a release of any chart, with further flags of Helm. */
    void install(Path chart, String release, String namespace, Path kubeconfig, List<String> flags) {
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "upgrade",
                "--install",
                release,
                chart.toString(),
                "--namespace",
                namespace,
                "--create-namespace",
                "--kubeconfig",
                kubeconfig.toString()));
        command.addAll(flags);
        run(release, command);
    }

    private static void run(String chart, List<String> command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(new File("/dev/null"))
                    .start();
            String outputText = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new TestbedException("helm did not install " + chart + ": " + outputText.strip());
            }
        } catch (IOException failed) {
            throw new TestbedException("helm cannot be run: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while helm installed " + chart, interrupted);
        }
    }
}

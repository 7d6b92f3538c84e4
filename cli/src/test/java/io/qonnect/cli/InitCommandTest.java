package io.qonnect.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.input.rendering.InstalledProgram;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code init} and the dry run of its file with the real Helm. */
class InitCommandTest {
    private static final Path CHART = Path.of("../examples/chart/guestbook");

    @TempDir
    Path folder;

    private final StringWriter output = new StringWriter();

    @BeforeEach
    void needHelm() {
        assumeThat(Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(entry -> Path.of(entry, "helm")))
                .anyMatch(Files::isExecutable);
    }

    private Path file() {
        return folder.resolve("my app/application.yaml");
    }

    private String run(int exitCode, Object... arguments) {
        output.getBuffer().setLength(0);
        assertThat(Main.run(
                        new PrintWriter(output),
                        new PrintWriter(output),
                        Stream.of(arguments).map(String::valueOf).toArray(String[]::new)))
                .as("%s", output)
                .isEqualTo(exitCode);
        return output.toString();
    }

    @Test
    void theDryRunNamesWhatPinsEachComponent() {
        run(ExitCode.OK, "init", CHART, "--split", "--out", file());
        assertThat(run(ExitCode.OK, "publish", "-f", file(), "--dry-run=client"))
                .contains("db (pinned by the PVC data-db-*)", "web (free to move): Deployment/web, hook Job/migrate");
    }

    @Test
    void overwritesNothingAndLeavesNothingAfterAFailure() {
        run(ExitCode.REFUSED, "init", CHART, "--chart-version", "9.9.9", "--out", file());
        run(ExitCode.OK, "init", CHART, "--out", file());
        assertThat(run(3, "init", CHART, "--split", "--out", file())).contains("exists");
        assertThat(file()).content().contains("split: false", "Proportional");
    }

    @Test
    void valuesMeanWhatTheyMeanToHelm() throws IOException {
        Path templates = Files.createDirectories(folder.resolve("shop/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(templates.resolveSibling("values.yaml"), "{dropped: 1}");
        Files.writeString(
                templates.resolve("all.yaml"),
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata:\n  all: {{ toJson .Values | quote }}\n  in: {{ .Release.Namespace }}");
        Files.writeString(
                templates.resolve("hook.yaml"),
                "{{ if .Release.IsUpgrade }}\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: of-upgrade, annotations: {helm.sh/hook: pre-upgrade}}\n{{ end }}");
        Files.writeString(folder.resolve("prod.yaml"), "{a: file, b: file, c: file}");
        Files.writeString(
                folder.resolve("application.yaml"),
                "apiVersion: qonnect.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec: {source: {chart: shop, valuesFiles: [prod.yaml], values: {b: no, c: inline, dropped: null}}}");
        assertThat(run(
                        ExitCode.OK,
                        "publish",
                        "-f",
                        folder,
                        "-n",
                        "team",
                        "--set",
                        "c=option",
                        "--dry-run=client",
                        "-o",
                        "yaml"))
                .contains("{\"a\":\"file\",\"b\":false,\"c\":\"option\"}", "in: team", "name: of-upgrade");
    }

    @Test
    void pullsFromARepository() throws IOException {
        InstalledProgram helm = new InstalledProgram("helm", "");
        helm.run("the example", List.of("package", CHART.toString(), "--destination", folder.toString()));
        helm.run("the index", List.of("repo", "index", folder.toString()));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        for (String name : List.of("index.yaml", "guestbook-1.0.0.tgz")) {
            server.createContext("/" + name, exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(200, 0);
                    Files.copy(folder.resolve(name), exchange.getResponseBody());
                }
            });
        }
        server.start();
        try {
            run(
                    ExitCode.OK,
                    "init",
                    "guestbook",
                    "--repo",
                    "http://127.0.0.1:" + server.getAddress().getPort(),
                    "--chart-version",
                    "1.0.0",
                    "--out",
                    file());
            assertThat(run(ExitCode.OK, "publish", "-f", file(), "--dry-run=client"))
                    .contains("guestbook is in order: 1 component");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void leavesOutAClusterWideObjectThatDependsOnCapabilities() throws IOException {
        Path templates = Files.createDirectories(folder.resolve("shop/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(templates.resolve("all.yaml"), """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: shop}
            ---
            {{- if .Capabilities.APIVersions.Has "networking.k8s.io/v1/IngressClass" }}
            apiVersion: networking.k8s.io/v1
            kind: IngressClass
            metadata: {name: shop}
            {{- end }}
            """);
        run(ExitCode.OK, "init", folder.resolve("shop"), "--out", file());
        assertThat(file()).content().contains("without: [IngressClass]");
        assertThat(run(ExitCode.OK, "rbac", "-f", file()))
                .contains("kind: IngressClass")
                .doesNotContain("ConfigMap");
    }
}

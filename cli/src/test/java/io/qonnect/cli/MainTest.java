package io.qonnect.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.cli.console.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), args);
    }

    @Test
    void suggestsCommandForTypo() {
        assertThat(run("publsh")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("publsh").contains("publish");
    }

    @Test
    void suggestsHelpWithTheProgramsPath() {
        run("publish", "--no-such-option");
        assertThat(err.toString()).endsWith("See: ./qonnect publish --help\n");
    }

    @Test
    void printsVersion() {
        assertThat(run("--version")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).startsWith("qonnect ").contains("(Java ");
    }

    @Test
    void suggestsRemedyForMissingContext() {
        assertThat(run("get", "apps", "--context", "no-such-context")).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString())
                .startsWith("There is no context \"no-such-context\"")
                .contains("./qonnect up")
                .contains("--bootstrap-servers");
        assertThat(out.toString()).isEmpty();
    }

    /** The local context may belong to another federation than the Kafka given on the command line. */
    @ParameterizedTest
    @CsvSource({
        "adopt-etcd qonnect, give that with --etcd URL. Nothing was done.",
        "logs lead-1, name that with --context NAME instead.",
        "context, name that with --context NAME instead."
    })
    void ignoresContextWhenKafkaIsGiven(String command, String expected) {
        String[] args = (command + " --bootstrap-servers 127.0.0.1:1").split(" ");
        assertThat(run(args)).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).startsWith("Only Kafka is named").endsWith(expected + "\n");
    }

    @Test
    void aNewClusterNeedsItsTier() {
        assertThat(run("join", "edge-7", "--bootstrap-servers", "127.0.0.1:1")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("--tier edge");
    }

    @Test
    void checksClientSettingsBeforeConnecting() {
        assertThat(run("get", "apps", "--bootstrap-servers", "127.0.0.1:1", "--kafka-config", "no-such-file"))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString())
                .isEqualTo("--kafka-config is \"no-such-file\"; it must be a file of Kafka client settings that can be"
                        + " read.\n");
    }

    @Test
    void checksWeightsBeforeConnecting() {
        assertThat(run("set", "qos", "bookinfo", "energy=-1")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("Weight of energy is \"-1\"; it must be a finite number of at least 0.");
    }

    @Test
    void writesOnlyDataToStandardOutput() {
        assertThat(run("publish", "-f", "../examples/bookinfo", "--dry-run=client", "-o", "json"))
                .isEqualTo(ExitCode.OK);
        assertThat(out.toString().lines()).singleElement().asString().startsWith("{\"apiVersion\"");
        assertThat(err.toString()).contains("Next: ./qonnect publish -f ../examples/bookinfo --wait");
    }

    @ParameterizedTest
    @CsvSource({"json", "yaml"})
    void printsADocumentThatKubectlSendsToTheSameNamespace(String format) {
        run("publish", "-f", "../examples/bookinfo", "--dry-run=client", "-o", format);
        assertThat(StrictDocumentParser.readAll(out.toString().getBytes(StandardCharsets.UTF_8))
                        .orElseThrow()
                        .get(0)
                        .value()
                        .at("/metadata/namespace")
                        .asText())
                .isEqualTo("bookinfo");
    }

    @Test
    void quotesFileNamesInSuggestedCommands(@TempDir Path folder) throws IOException {
        Path file = Files.copy(Path.of("../examples/paper-form/application.yaml"), folder.resolve("my app.yaml"));
        for (String tier : List.of("cloud_svc.yaml", "fog_svc.yaml", "edge_svc.yaml")) {
            Files.copy(Path.of("../examples/paper-form", tier), folder.resolve(tier));
        }
        assertThat(run("publish", "-f", file.toString(), "--dry-run=client")).isEqualTo(ExitCode.OK);
        assertThat(err.toString()).endsWith("Next: ./qonnect publish -f '" + file + "' --wait\n");
    }

    @ParameterizedTest
    @CsvSource({"--context, two", "--bootstrap-servers, kafka:9092", "--kafka-config, my.properties"})
    void repeatsConnectionOptionsInSuggestions(String option, String value) {
        run("publish", "-f", "../examples/bookinfo", "--dry-run=client", option, value);
        assertThat(err.toString())
                .endsWith("Next: ./qonnect publish -f ../examples/bookinfo --wait " + option + " " + value + "\n");
    }

    @Test
    void suggestsMoreMemoryWhenItRunsOut() {
        StringWriter full = new StringWriter() {
            @Override
            public void write(String text, int from, int length) {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        assertThat(Main.run(new PrintWriter(full), new PrintWriter(err), "--version"))
                .isEqualTo(ExitCode.UNKNOWN);
        assertThat(err.toString())
                .matches("Out of memory: \\d+ MiB of heap are not enough.* QONNECT_JAVA_OPTIONS=-Xmx2g\n");
    }

    /** The frames are those with which Kafka's client fails when a web server answers it. */
    @Test
    void suspectsTheAddressWhenAnAnswerDoesNotFitInMemory() {
        StringWriter readsKafka = new StringWriter() {
            @Override
            public void write(String text, int from, int length) {
                OutOfMemoryError full = new OutOfMemoryError("Java heap space");
                full.setStackTrace(new StackTraceElement[] {
                    new StackTraceElement("java.nio.ByteBuffer", "allocate", null, 0),
                    new StackTraceElement("org.apache.kafka.common.network.NetworkReceive", "readFrom", null, 0)
                });
                throw full;
            }
        };
        assertThat(Main.run(new PrintWriter(readsKafka), new PrintWriter(err), "--version"))
                .isEqualTo(ExitCode.UNKNOWN);
        assertThat(err.toString()).contains("is not a Kafka broker").contains("QONNECT_JAVA_OPTIONS=-Xmx2g");
    }

    @Test
    void listsItsExitCodes() {
        run("--help");
        assertThat(out.toString().replace('\n', ' '))
                .contains("Exit codes: " + ExitCode.OK + " = done;")
                .contains(ExitCode.REFUSED + " = invalid input")
                .contains(ExitCode.NOT_ACCEPTED + " = failed, and nothing was changed;")
                .contains(ExitCode.UNKNOWN + " = not finished or outcome unknown")
                .contains(ExitCode.INTERNAL + " = internal error");
    }

    @Test
    void usesKubectlNameInPluginHelp() {
        Main.commandLine("kubectl qonnect").setOut(new PrintWriter(out)).execute("get", "--help");
        assertThat(out.toString()).startsWith("Usage: kubectl qonnect get ").contains("\n  kubectl qonnect get apps");
    }

    @Test
    void publishAllowsJsonOnlyForDryRuns() {
        assertThat(run("publish", "-f", "../examples/bookinfo", "-o", "json")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("-o json shows what --dry-run found; give both.");
    }

    @Test
    void setQosAllowsJsonOnlyForDryRuns() {
        assertThat(run("set", "qos", "bookinfo", "carbon=1", "-o", "json")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("-o json shows what --dry-run found; give both.");
    }

    @Test
    void printsNameOfPublishedApplication() {
        assertThat(run("publish", "-f", "../examples/bookinfo", "--dry-run=client", "-o", "name"))
                .isEqualTo(ExitCode.OK);
        assertThat(out.toString()).isEqualTo("application/bookinfo/bookinfo\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --members 3", "bench burst --count 1", "simulate"})
    void explainsMissingTestbedCommands(String line) {
        assertThat(run(line.split(" "))).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString()).endsWith("the launcher (./qonnect) starts it.\n");
    }
}

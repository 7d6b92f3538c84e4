package io.qonnect.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.cli.Main;
import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SpecFileTest {
    private static final String DOCUMENT = """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: mini}
        spec:
          components:
          - name: web
            manifestFiles: [%s]
        """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    void inlinesManifests() throws IOException {
        write("web.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n");
        write("application.yaml", DOCUMENT.formatted("web.yaml"));
        PreparedApplication published = ApplicationFileReader.read(folder).orElseThrow();
        assertThat(published
                        .document()
                        .at("/spec/components/0/manifests/0/kind")
                        .asText())
                .isEqualTo("ConfigMap");
        assertThat(ApplicationReader.read(published.bytes()).orElseThrow()).isEqualTo(published.application());
    }

    @Test
    void inlinesTierFilesOfThePapersFormat() {
        PreparedApplication published = ApplicationFileReader.read(Path.of("..", "examples", "paper-form"))
                .orElseThrow();
        assertThat(published.document().at("/fog_svc/1/kind").asText()).isEqualTo("Service");
        assertThat(published.application().spec().converted()).isNotNull();
        assertThat(ApplicationReader.read(published.bytes()).orElseThrow()).isEqualTo(published.application());
    }

    @Test
    void warnsAboutValuesThatOlderYamlReadsDifferently() throws IOException {
        write("web.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {a: no}\n");
        write("application.yaml", DOCUMENT.formatted("web.yaml"));
        assertThat(ApplicationFileReader.read(folder).orElseThrow().remarks())
                .singleElement()
                .asString()
                .startsWith("web.yaml, line 4: no is false, as for kubectl, except");
    }

    /**
     * A plain manifest must get a single problem. The usual advice to write {@code kind: Application} would be wrong
     * for such a file.
     */
    @Test
    void reportsPlainManifestOnce() throws IOException {
        write("all.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: web}\n");
        assertThat(refused(folder.resolve("all.yaml")))
                .contains(" 1 to correct:", "manifests are in the components of one")
                .doesNotContain("Write kind: Application");
    }

    private static String refused(Path file) {
        StringWriter err = new StringWriter();
        assertThat(Main.run(
                        new PrintWriter(new StringWriter()), new PrintWriter(err), "publish", "-f", file.toString()))
                .isEqualTo(1);
        return err.toString();
    }

    @Test
    void reportsAllProblemsWithTheirFiles() throws IOException {
        write("web.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: web}\n");
        write("application.yaml", DOCUMENT.formatted("web.yaml, ../outside.yaml") + "  extra: 1\n");
        ReadResult<PreparedApplication> read = ApplicationFileReader.read(folder);
        assertThat(read.sentences())
                .anySatisfy(s ->
                        assertThat(s).startsWith("web.yaml, line 2, column 1:").contains("is \"Namespace\""))
                .anySatisfy(
                        s -> assertThat(s).contains("application.yaml, line 7").contains("is \"../outside.yaml\""))
                .anySatisfy(
                        s -> assertThat(s).contains("application.yaml, line 8").contains("spec.extra is not known"))
                .hasSize(3);
    }

    @Test
    void namesMissingFile() {
        assertThat(ApplicationFileReader.read(folder.resolve("gone.yaml")).sentences())
                .singleElement()
                .asString()
                .endsWith(
                        "gone.yaml: the document is not there; it must be a readable file. Check its name and rights.");
    }

    /** Files from macOS may have names in another Unicode normal form than the one that users type. */
    @ParameterizedTest
    @EnumSource(Normalizer.Form.class)
    @EnabledIfSystemProperty(named = "sun.jnu.encoding", matches = "UTF-8")
    void findsFileInAnyUnicodeForm(Normalizer.Form form) throws IOException {
        write(Normalizer.normalize("größe.yaml", form), "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}");
        write("application.yaml", DOCUMENT.formatted("größe.yaml"));
        assertThat(ApplicationFileReader.read(folder).problems()).isEmpty();
    }

    /** A name with a NUL character is invalid on every file system. */
    @Test
    void namesInvalidFileName() throws IOException {
        write("application.yaml", DOCUMENT.formatted("\"a\\0b.yaml\""));
        assertThat(ApplicationFileReader.read(folder).sentences())
                .anySatisfy(s -> assertThat(s).contains("it must be a file beside the application or below it"));
    }

    @Test
    void reportsSizeOfTooLargeFile() throws IOException {
        write("web.yaml", "#".repeat(3_000_000));
        write("application.yaml", DOCUMENT.formatted("web.yaml"));
        assertThat(ApplicationFileReader.read(folder).sentences())
                .anySatisfy(s -> assertThat(s)
                        .startsWith("web.yaml: the document is 3000000 bytes long; at most 1048576 bytes are read."));
        write("application.yaml", "#".repeat(2_000_000));
        assertThat(ApplicationFileReader.read(folder).sentences())
                .singleElement()
                .asString()
                .contains("application.yaml: the document is 2000000 bytes long; ");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }
}

package io.qonnect.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.seal.SecretsFileSet;
import io.qonnect.kb.seal.Keyring;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code qonnect seal} on files, without a federation. */
class SealCommandTest {
    private static final String KEY = Keyring.generate().newest().text();
    private static final String SECRET =
            "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  password: hunter2 # of the database\n";

    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: web, namespace: shop}
            spec: {components: [{name: web, manifestFiles: [a-secret.yaml]}]}
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit injects the folder
    Path folder;

    @Test
    void printsOneFileAndLeavesItAsItIs() throws IOException {
        Path file = write("secret.yaml", SECRET);

        assertThat(run("seal", "-f", file, "-n", "shop", "--public-key", write("key.pub", KEY + "\r\n")))
                .isEqualTo(ExitCode.OK);

        assertThat(out.toString())
                .contains("password: sealed:", " # of the database")
                .doesNotContain("hunter2");
        assertThat(err.toString()).contains("sealed shop/db/password").doesNotContain("hunter2");
        assertThat(file).hasContent(SECRET);
    }

    @Test
    void sealsAFolderForTheNamespaceOfItsApplicationAndOnlyOnce() throws IOException {
        Path application = write("application.yaml", APPLICATION);
        Path secret = write("a-secret.yaml", SECRET);
        write("comments.yaml", "# nothing yet\n");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(run("seal", "-f", folder, "--check")).isEqualTo(ExitCode.REFUSED);
        assertThat(out.toString()).contains("shop/db/password is not sealed");

        assertThat(run("seal", "-f", folder, "-i", "--public-key", KEY)).isEqualTo(ExitCode.OK);
        String sealed = Files.readString(secret);
        assertThat(run("seal", "-f", folder, "-i", "--public-key", KEY)).isEqualTo(ExitCode.OK);

        assertThat(secret).hasContent(sealed).content().doesNotContain("hunter2");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                .isEqualTo("rw-r-----");
        assertThat(application).hasContent(APPLICATION);
        assertThat(run("seal", "-f", folder, "--check")).isEqualTo(ExitCode.OK);
        assertThat(run("publish", "-f", folder, "--dry-run=client"))
                .as(err::toString)
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void doesNotPrintAnApplicationAsIfItsOtherFilesWereSealed() throws IOException {
        write("a-secret.yaml", SECRET);

        assertThat(run("seal", "-f", write("application.yaml", APPLICATION), "--public-key", KEY))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("a-secret.yaml", "--in-place");
    }

    @Test
    void oneBadFileChangesNone() throws IOException {
        Path good = write("a.yaml", SECRET);
        write("b.yaml", SECRET.replace("stringData", "data"));

        assertThat(run("seal", "-f", folder, "-n", "shop", "-i", "--public-key", KEY))
                .isEqualTo(ExitCode.REFUSED);

        assertThat(err.toString()).contains("b.yaml, line 5", "BASE64").doesNotContain("hunter2");
        assertThat(good).hasContent(SECRET);
    }

    @Test
    void refusesAFileThatApplicationsOfTwoNamespacesShare() throws IOException {
        write("one.yaml", APPLICATION);
        write("two.yaml", APPLICATION.replace("shop", "bank"));
        write("a-secret.yaml", SECRET);

        assertThat(run("seal", "-f", folder, "-i", "--public-key", KEY)).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("shop and bank");
    }

    @ParameterizedTest
    @CsvSource({"not-a-key, is not a public key", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, is not a usable"})
    void refusesAWrongKeyWithoutQuotingIt(String key, String cause) throws IOException {
        assertThat(run("seal", "-f", write("secret.yaml", SECRET), "-n", "shop", "--public-key", key))
                .isEqualTo(ExitCode.REFUSED);

        assertThat(err.toString()).contains(cause).doesNotContain(key);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void keepsAFileThatWasEditedWhileTheKeyWasFetched() throws IOException {
        Path file = write("secret.yaml", SECRET);
        SecretsFileSet.Member read = SecretsFileSet.read(List.of(file), "shop", InputStream.nullInputStream())
                .get(0);
        write("secret.yaml", SECRET + "  token: new\n");

        assertThatThrownBy(() -> SecretsFileSet.write(read, "sealed")).isInstanceOf(RequestFailed.class);

        assertThat(file).content().contains("token: new");
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private int run(Object... arguments) {
        return Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    }
}

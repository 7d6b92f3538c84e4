package io.qonnect.cli.command.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeysCommandTest {
    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /** Runs {@code qonnect keys}. A word that ends in .json is a file in the test's folder. */
    private int keys(String line) {
        out.getBuffer().setLength(0);
        String[] args = Stream.of(("keys " + line).split(" "))
                .map(word -> word.endsWith(".json") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);
        return Main.run(new PrintWriter(out), new PrintWriter(err), args);
    }

    private Keyring stored(String file) throws Exception {
        return Keyring.parse(Files.readString(folder.resolve(file)));
    }

    private String permissions(String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
    }

    @Test
    void createsOnePrivateFileHoweverOftenItRuns() throws Exception {
        assertThat(keys("create --file keys.json")).isZero();
        String first = Files.readString(folder.resolve("keys.json"));
        assertThat(keys("create --file keys.json")).isZero();

        assertThat(folder.resolve("keys.json")).hasContent(first);
        assertThat(permissions("keys.json")).isEqualTo("rw-------");
        assertThat(folder.toFile().list()).containsExactly("keys.json");
        assertThat(out.toString()).contains(stored("keys.json").newest().id(), "Nothing was changed");
    }

    @Test
    void rotationKeepsOldKeysDigestsPermissionsAndLinks() throws Exception {
        keys("create --file keys.json");
        Keyring before = stored("keys.json");
        Files.setPosixFilePermissions(folder.resolve("keys.json"), PosixFilePermissions.fromString("r--r-----"));
        Files.createSymbolicLink(folder.resolve("link.json"), folder.resolve("keys.json"));

        assertThat(keys("rotate --file link.json")).isZero();

        Keyring after = stored("keys.json");
        assertThat(after.keyIds()).hasSize(2).startsWith(before.newest().id());
        assertThat(after.digest("place", new byte[1])).isEqualTo(before.digest("place", new byte[1]));
        assertThat(permissions("keys.json")).isEqualTo("r--r-----");
        assertThat(folder.resolve("link.json")).isSymbolicLink();
        keys("public --file keys.json");
        assertThat(out.toString()).isEqualTo(after.newest().text() + "\n");
        keys("list --file keys.json");
        assertThat(out.toString().lines().skip(1))
                .containsExactly(
                        before.newest().id() + "   Opens", after.newest().id() + "   Seals");
    }

    @Test
    void exportUpdatesItsOwnCopyAndNoOther() throws Exception {
        keys("create --file keys.json");
        keys("create --file other.json");
        List<String> other = stored("other.json").keyIds();
        keys("export --file keys.json --to copy.json");
        keys("rotate --file keys.json");

        assertThat(keys("export --file keys.json --to copy.json")).isZero();
        assertThat(keys("export --file keys.json --to other.json")).isEqualTo(ExitCode.REFUSED);

        assertThat(folder.resolve("copy.json")).hasSameTextualContentAs(folder.resolve("keys.json"));
        assertThat(permissions("copy.json")).isEqualTo("rw-------");
        assertThat(stored("other.json").keyIds()).isEqualTo(other);
    }

    /** A new installation has made its own key before the operator brings the old ones. */
    @Test
    void importKeepsTheKeyThatSeals() throws Exception {
        keys("create --file old.json");
        keys("create --file keys.json");
        Keyring installed = stored("keys.json");

        assertThat(keys("import --file keys.json --from old.json")).isZero();
        assertThat(keys("import --file keys.json --from old.json")).isZero();

        assertThat(stored("keys.json").keyIds())
                .containsExactly(
                        stored("old.json").newest().id(), installed.newest().id());
        assertThat(stored("keys.json").digest("place", new byte[1])).isEqualTo(installed.digest("place", new byte[1]));
    }

    @Test
    void importOfALaterCopyBringsItsRotation() throws Exception {
        keys("create --file later.json");
        keys("import --file keys.json --from later.json");
        keys("rotate --file later.json");

        keys("import --file keys.json --from later.json");

        assertThat(folder.resolve("keys.json")).hasSameTextualContentAs(folder.resolve("later.json"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create --file bad.json",
                "rotate --file bad.json",
                "list --file bad.json",
                "import --file keys.json --from bad.json",
                "export --file keys.json --to bad.json"
            })
    void neitherQuotesNorReplacesAnotherFile(String line) throws Exception {
        keys("create --file keys.json");
        for (String content : List.of("", "hunter2", "{\"keys\": [{\"d\": \"hunter2\"}]}", "hunter2".repeat(50_000))) {
            Files.writeString(folder.resolve("bad.json"), content);

            assertThat(keys(line)).isEqualTo(ExitCode.REFUSED);

            assertThat(folder.resolve("bad.json")).hasContent(content);
            assertThat(err.toString()).contains("bad.json").doesNotContain("hunter2");
        }
    }

    @Test
    void leavesTheFileToAWriterThatHoldsTheLock() throws Exception {
        keys("create --file keys.json");
        Path lock = Files.createFile(folder.resolve("keys.json.lock"));

        assertThat(keys("rotate --file keys.json")).isEqualTo(ExitCode.NOT_ACCEPTED);

        assertThat(stored("keys.json").keyIds()).hasSize(1);
        assertThat(lock).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "create, 2, --file FILE or --secret NAME",
        "create --file a.json --secret a, 2, not both",
        "create --file a.json -n qonnect, 2, go with --secret",
        "create --secret=--all, 2, name of a Secret",
        "create --file -, 2, must name a file",
        "create --file no/a.json, 1, does not exist",
        "rotate --file a.json, 1, There are no keys",
        "create --file a.json --context no-such-context, 3, There is no context"
    })
    void saysWhatIsWrongAndWritesNothing(String line, int code, String message) {
        assertThat(keys(line)).isEqualTo(code);
        assertThat(err.toString()).contains(message);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void listsAKeyThatApplicationsNeedAndTheFederationLacks() {
        Keyring keys = Keyring.generate().rotated();
        SealingStatus status = TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, false);

        String text = ListKeysCommand.table(
                        status, Map.of("0123456789abcdef", new TreeSet<>(Set.of(new AppKey("shop", "shop")))))
                .rowsOnly();

        assertThat(text.lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        keys.keyIds().get(0) + " Opens 0",
                        keys.newest().id() + " Seals 0",
                        "0123456789abcdef Missing 1");
    }
}

package io.qonnect.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the table of docs/development/pairs.md. */
class FeaturePairsTest {
    private static final Path ROOT = Path.of("..");
    private static final List<String> FEATURES = List.of(
            "tenants",
            "hub",
            "entries",
            "spread",
            "waves",
            "data",
            "sealing",
            "pause",
            "rollback",
            "restore",
            "what-if",
            "hooks",
            "deadlines",
            "mesh",
            "overrides",
            "priority");
    private static final Pattern ROW_WITH_TEST = Pattern.compile("(?m)^\\| ([a-z-]+, [a-z-]+) \\|.*`\\w+#\\w+` \\|$");
    private static final Pattern TEST = Pattern.compile("`(\\w+)#(\\w+)`");

    private static String page() throws IOException {
        return Files.readString(ROOT.resolve("docs/development/pairs.md"));
    }

    @Test
    void everyPairHasOneRowWithATest() throws IOException {
        List<String> pairs = FEATURES.stream()
                .flatMap(first ->
                        FEATURES.stream().skip(FEATURES.indexOf(first) + 1L).map(second -> first + ", " + second))
                .toList();

        assertThat(ROW_WITH_TEST.matcher(page()).results().map(row -> row.group(1)))
                .containsExactlyElementsOf(pairs);
    }

    @Test
    void everyNamedTestExists() throws IOException {
        List<Path> sources = testSources();

        assertThat(TEST.matcher(page()).results())
                .isNotEmpty()
                .allSatisfy(test -> assertThat(sources.stream().filter(file -> file.endsWith(test.group(1) + ".java")))
                        .as(test.group())
                        .anySatisfy(file -> assertThat(Files.readString(file).contains("void " + test.group(2) + "("))
                                .isTrue()));
    }

    private static List<Path> testSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(ROOT)) {
            for (Path folder : modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.forEach(sources::add);
                }
            }
        }
        return sources;
    }
}

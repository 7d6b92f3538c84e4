package io.qonnect.testbed.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.kb.event.EventReasons;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the reference pages match the code. */
class ReferenceTest {
    private static final Path DOCS = Path.of("../docs/reference");
    private static final String GENERATED = "<!-- generated from here on -->\n";
    private static final Pattern EVENT_ROW = Pattern.compile("\n\\| (?:`|\\[)([A-Za-z-]+)(?:`|])");

    /**
     * Expects the reference page of commands to match the help texts. Run with {@code -Dqonnect.golden=write} to
     * regenerate the page.
     */
    @Test
    void commandsPageMatchesHelp() throws IOException {
        Path page = DOCS.resolve("commands.md");
        String text = Files.readString(page);
        String written = text.substring(0, text.indexOf(GENERATED)) + GENERATED;
        String wanted = written + CommandsPage.of(Main.commandLine("./qonnect"));
        if ("write".equals(System.getProperty("qonnect.golden"))) {
            Files.writeString(page, wanted);
        }
        assertThat(Files.readString(page))
                .as("docs/reference/commands.md; write it again with ./mvnw -pl testbed -am test -Dtest=ReferenceTest"
                        + " -Dsurefire.failIfNoSpecifiedTests=false -Dqonnect.golden=write")
                .isEqualTo(wanted);
    }

    @Test
    void settingsPageListsAllVariables() throws IOException {
        Set<String> read = new TreeSet<>();
        for (String folder : Set.of(
                "kb-topics",
                "connections",
                "telemetry",
                "streams",
                "routes",
                "signals",
                "agent-sidecar",
                "client",
                "cli",
                "gateway")) {
            read.addAll(found("\"(QONNECT_[A-Z_]+)\"", Path.of("..", folder, "src/main/java")));
        }
        read.addAll(found("\\$\\{(QONNECT_[A-Z_]+)", Path.of("../bin/launch")));
        read.addAll(found("\\$\\{(QONNECT_[A-Z_]+)", Path.of("../qonnect")));
        assertThat(found("\\| `(QONNECT_[A-Z_]+)`", DOCS.resolve("settings.md")))
                .containsExactlyInAnyOrderElementsOf(read);
    }

    @Test
    void eventsPageListsAllEvents() throws IOException, IllegalAccessException {
        List<String> declared = new ArrayList<>();
        for (Field field : EventReasons.class.getFields()) {
            declared.add((String) field.get(null));
        }
        String page = Files.readString(DOCS.resolve("monitoring.md"));
        String section = page.substring(page.indexOf("\n## Events\n"));

        assertThat(EVENT_ROW.matcher(section).results().map(row -> row.group(1)).distinct())
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    /** Returns capture group 1 of every match of a pattern in the files below a path. */
    private static Set<String> found(String pattern, Path path) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile(pattern)
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(result -> found.add(result.group(1)));
            }
        }
        return found;
    }
}

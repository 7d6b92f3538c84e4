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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the reference pages match the code. */
class ReferenceTest {
    private static final Path DOCS = Path.of("../docs");
    private static final String GENERATED = "<!-- generated from here on -->\n";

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
                .as("docs/commands.md; write it again with mvn -pl testbed -am test -Dtest=ReferenceTest"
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
            read.addAll(found("\"(QONNECT_[A-Z_]+)\"", Path.of("..", folder, "src/main/java"), text -> true));
        }
        read.addAll(found("\\$\\{(QONNECT_[A-Z_]+)", Path.of("../bin/launch"), text -> true));
        read.addAll(found("\\$\\{(QONNECT_[A-Z_]+)", Path.of("../qonnect"), text -> true));
        assertThat(found("\\| `(QONNECT_[A-Z_]+)`", DOCS.resolve("settings.md"), text -> true))
                .containsExactlyInAnyOrderElementsOf(read);
    }

    @Test
    void eventsPageListsAllEvents() throws IOException, IllegalAccessException {
        List<String> declared = new ArrayList<>();
        for (Field field : EventReasons.class.getFields()) {
            declared.add((String) field.get(null));
        }

        assertThat(found("\n\\| (?:`|\\[)([A-Za-z-]+)(?:`|])", DOCS.resolve("events.md"), text -> true))
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    /** Returns capture group 1 of every match of a pattern in the selected files below a path. */
    private static Set<String> found(String pattern, Path path, Predicate<String> isMeant) throws IOException {
        Set<String> found = new TreeSet<>();
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                if (isMeant.test(text)) {
                    found.addAll(Pattern.compile(pattern)
                            .matcher(text)
                            .results()
                            .map(result -> result.group(1))
                            .collect(Collectors.toSet()));
                }
            }
        }
        return found;
    }
}

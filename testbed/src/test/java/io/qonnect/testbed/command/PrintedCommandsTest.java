package io.qonnect.testbed.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.client.status.explain.MoveByHandExplainer;
import io.qonnect.kb.name.AppKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that the CLI accepts every command line that appears in its own output or in the documentation. */
class PrintedCommandsTest {
    private static final Pattern PRINTED = Pattern.compile(
            "\\.suggestNext\\(|\\+ quotedCommand\\(|ommands(?:\\(\\))?\\.of\\((?!arguments)|rogram(?:\\(\\))? \\+ (?=\")");
    private static final Pattern WRITTEN = Pattern.compile("\\./qonnect ([^`\n]+)");

    @Test
    void acceptsExamplesOfHelp() {
        List<String> examples = new ArrayList<>();
        examples(Main.commandLine("./qonnect"), examples);
        assertThat(examples).hasSizeGreaterThan(30);
        assertThat(faults(examples)).isEmpty();
    }

    /** All commands of a list share one parser, which must keep nothing from one command to the next. */
    @Test
    void rejectsWrongCommandsAfterCorrectOnes() {
        assertThat(faults(List.of("rollback --help", "rollback shop", "rollback --wait", "get apps --nope")))
                .map(fault -> fault.substring(0, fault.indexOf(':')))
                .containsExactly("rollback --wait", "get apps --nope");
    }

    @Test
    void acceptsPrintedCommands() throws IOException {
        List<String> commands = printed();
        commands.add(MoveByHandExplainer.handBackArguments(AppKey.parse("retail/shop"), "web"));
        assertThat(commands).hasSizeGreaterThan(50);
        assertThat(faults(commands)).isEmpty();
    }

    /**
     * Expects that no suggested {@code set} command contains a literal value. Users run suggested commands unchanged,
     * so an example value would overwrite their own setting.
     */
    @Test
    void printedCommandsSetNoInventedValues() throws IOException {
        assertThat(printed()).noneMatch(command -> command.matches("set .*=[\"0-9].*"));
    }

    private static List<String> printed() throws IOException {
        List<String> commands = new ArrayList<>();
        List<Path> files = new ArrayList<>(files(Path.of("../cli/src/main/java"), ".java"));
        files.addAll(files(Path.of("../client/src/main/java"), ".java"));
        files.addAll(files(Path.of("src/main/java/io/qonnect/testbed/command"), ".java"));
        for (Path file : files) {
            String source = Files.readString(file).replaceAll("\\s+", " ");
            Matcher printed = PRINTED.matcher(source);
            while (printed.find()) {
                CommandText.from(source, printed.end()).forEach(text -> commands.add(command(text)));
            }
        }
        return commands;
    }

    /**
     * Returns the command at the start of a text. The placeholder {@code x} is replaced with a valid value for
     * {@code --replay} and {@code --size}, which do not accept arbitrary text.
     */
    private static String command(String text) {
        return text.split("`", 2)[0].replace("--replay x", "--replay 1").replace("--size x", "--size large");
    }

    @Test
    void acceptsCommandsOfDocumentation() throws IOException {
        List<Path> documents = new ArrayList<>(files(Path.of("../docs"), ".md"));
        documents.add(Path.of("../README.md"));
        List<String> commands = new ArrayList<>();
        for (Path document : documents) {
            Matcher written = WRITTEN.matcher(Files.readString(document));
            while (written.find()) {
                commands.add(written.group(1));
            }
        }
        assertThat(commands).hasSizeGreaterThan(80);
        assertThat(faults(commands)).isEmpty();
    }

    /**
     * Expects that every documented upgrade sets an image tag. The charts' version stays the same between commits, so
     * an upgrade without an image tag would replace no pod.
     */
    @Test
    void documentedUpgradesSetImageTag() throws IOException {
        String document = Files.readString(Path.of("../docs/tasks/upgrade.md")).replaceAll("\\\\\n +", "");
        List<String> commands = document.lines()
                .filter(l -> l.matches(" +helm upgrade .*--reset-then-reuse-values.*"))
                .toList();
        assertThat(commands).hasSize(2).allMatch(c -> c.endsWith(" --set-string image.tag=VERSION"));
    }

    private static void examples(CommandLine line, List<String> all) {
        Arrays.stream(line.getCommandSpec().usageMessage().footer())
                .filter(l -> l.startsWith("  qonnect "))
                .forEach(l -> all.add(l.substring("  qonnect ".length())));
        line.getSubcommands().values().forEach(sub -> examples(sub, all));
    }

    private static List<String> faults(List<String> commands) {
        CommandLine parser = Main.commandLine("./qonnect");
        return commands.stream()
                .map(c -> {
                    String fault = fault(parser, CommandText.words(c));
                    return fault == null ? "" : c.strip() + ": " + fault;
                })
                .filter(f -> !f.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns why a command is rejected; null if it is accepted. A command name without arguments is accepted, too. */
    private static @Nullable String fault(CommandLine parser, List<String> words) {
        try {
            parser.parseArgs(words.toArray(String[]::new));
            return null;
        } catch (CommandLine.ParameterException e) {
            boolean named = e instanceof CommandLine.MissingParameterException
                    && e.getCommandLine().getCommandSpec().qualifiedName().split(" ").length == words.size() + 1;
            return named ? null : e.getMessage();
        }
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(f -> f.toString().endsWith(ending)).sorted().toList();
        }
    }
}

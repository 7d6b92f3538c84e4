package io.qonnect.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.console.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Walks over all commands, so that a new one cannot lack the options that kubectl's users expect of it. */
class SharedOptionsTest {
    /** The commands that show several applications. */
    private static final Set<String> LISTING = Set.of("get", "top", "describe", "events", "report", "whatif", "advise");

    private static final Set<String> SORTING = Set.of("get", "top", "events");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private static Stream<CommandSpec> commands(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .distinct()
                .flatMap(command -> Stream.concat(Stream.of(command.getCommandSpec()), commands(command)));
    }

    private static Stream<CommandSpec> commands() {
        return commands(Main.commandLine("qonnect"));
    }

    private int run(String line) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), line.split(" "));
    }

    @Test
    void everyCommandThatNamesAnApplicationTakesANamespace() {
        assertThat(commands()
                        .filter(command -> command.positionalParameters().stream()
                                .anyMatch(arg -> arg.paramLabel().matches("APP\\b.*|WHAT"))))
                .hasSizeGreaterThan(12)
                .allSatisfy(command -> assertThat(command.optionsMap())
                        .as(command.qualifiedName())
                        .containsKeys("-n", "--namespace"));
    }

    @Test
    void everyListingSelectsAndSorts() {
        assertThat(commands()
                        .filter(command -> command.findOption("-l") != null && command.findOption("-A") != null)
                        .map(CommandSpec::name))
                .containsAll(LISTING);
        assertThat(commands()
                        .filter(command -> command.findOption("--sort-by") != null)
                        .map(CommandSpec::name))
                .containsAll(SORTING);
    }

    @Test
    void everyCommandThatPrintsJsonTakesATemplate() {
        assertThat(commands()
                        .filter(command -> command.findOption("-o") != null
                                && List.of(command.findOption("-o").type().getEnumConstants())
                                        .toString()
                                        .contains("json")))
                .hasSizeGreaterThan(10)
                .allSatisfy(command -> {
                    CommandLine root = command.root().commandLine();
                    command.parser().collectErrors(true);
                    root.parseArgs((command.qualifiedName().substring("qonnect ".length()) + " -o jsonpath={.items}")
                            .split(" "));
                    assertThat(String.valueOf(command.findOption("-o").<Object>getValue()))
                            .as(command.qualifiedName())
                            .isEqualTo("json");
                });
    }

    /** Each line gets as far as connecting. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "explain shop -n retail",
                "events -n ml",
                "get apps -l team=retail",
                "get clusters --sort-by price",
                "get apps -ojsonpath={.items}",
                "move bookinfo details cloud-energy",
                "move --dry-run bookinfo/details cloud-energy",
                "rollout status bookinfo",
                "rollout undo app/shop --to-revision=3",
                "top clusters",
                "get -n retail events",
                "get apps,clusters",
                "rollout status app shop",
                "rollout -n retail undo application shop",
                "-n retail get apps",
                "--namespace=retail describe app shop",
                "get events -A --sort-by=.lastTimestamp",
                "get pvc --no-headers",
                "set qos shop -n retail cost=1",
                "resume shop -n retail"
            })
    void acceptsTheHabitsOfKubectl(String line) {
        assertThat(run(line + " --context no-such-context")).as(err.toString()).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString()).startsWith("There is no context");
    }

    @Test
    void publishesIntoTheGivenNamespace() {
        assertThat(
                        run(
                                "apply -f ../examples/bookinfo -n retail --dry-run=client -o jsonpath={.metadata.namespace}/{.metadata.name}"))
                .as(err.toString())
                .isZero();
        assertThat(out.toString()).isEqualTo("retail/bookinfo");
        assertThat(err.toString()).contains("publish -f ../examples/bookinfo -n retail --wait");
    }

    @ParameterizedTest
    @CsvSource({
        "get apps -l a=b=c, label selector",
        "get apps -o jsonpath={.a, cannot be read",
        "get leads -l a, has no labels",
        "'get apps,pods -w', one kind",
        "'get apps,pods -o json', one kind",
        "move shop/web, To which cluster?",
        "get apps -o go-template=x, jsonpath=TEMPLATE"
    })
    void refusesWrongUsageBeforeConnecting(String line, String message) {
        assertThat(run(line + " --context no-such-context")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains(message);
    }

    @Test
    void whatShowsAllApplicationsByDefaultSelectsThemWithTheSharedOptions() {
        assertThat(commands().filter(command -> command.findOption("-A") != null || command.findOption("-l") != null))
                .allSatisfy(command -> assertThat(command.mixins().values())
                        .as(command.qualifiedName())
                        .anyMatch(mixin -> mixin.userObject() instanceof SelectionOptions));
    }
}

package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.ApplicationOperation;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of the commands that publish a changed version of an application that exists. */
final class RepublishOptions {
    /** The kinds of dry run. The application is not in a file, so there is none without Kafka. */
    enum DryRun {
        server
    }

    private final OptionSpec dryRun;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}. json and yaml go with --dry-run.")
    PublishCommand.Output output = PublishCommand.Output.text;

    @Mixin
    TakeOverOption takeOver = new TakeOverOption();

    @Mixin
    WaitOptions waiting = new WaitOptions();

    /**
     * Creates the options.
     *
     * @param dryRunShows what the command's dry run says, for its help
     */
    RepublishOptions(String dryRunShows) {
        dryRun = OptionSpec.builder("--dry-run")
                .paramLabel("server")
                .type(DryRun.class)
                .description("Publish nothing, and say " + dryRunShows + ".")
                .build();
    }

    /** Adds {@code --dry-run}, whose description an annotation could not vary by command. */
    @Spec
    void addDryRun(CommandSpec mixin) {
        mixin.addOption(dryRun);
    }

    boolean isDryRun() {
        return dryRun.getValue() != null;
    }

    /** Fails if the options contradict each other. */
    void check() {
        output.check(isDryRun());
    }

    ChangeContext change(ConnectionOptions connection) {
        return connection.change(takeOver.headers());
    }

    SpecPublisher publisher(ConnectionOptions connection, Console console, ChangeContext context) {
        return new SpecPublisher(connection, console, waiting, context, output == PublishCommand.Output.name);
    }

    /** Publishes a change, or shows its dry run, and returns the exit code. */
    int publishOrPreview(
            ConnectionOptions connection, Console console, ChangeContext context, ApplicationOperation operation) {
        if (isDryRun()) {
            ChangePreviewPrinter.show(context, console, output, operation);
            console.message("Nothing was published. To publish it, leave out --dry-run.");
            return ExitCode.OK;
        }
        return publisher(connection, console, context).publish(operation, operation.prepare(context));
    }
}

package io.qonnect.cli.command.application;

import io.qonnect.cli.command.admin.TenantPublisher;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.DeleteApplication;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ExpectedGeneration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "delete",
        header = "Delete an application with its data, or a tenant's limits",
        description =
                "Deletes applications everywhere, with their data. Lists what remains on clusters that are not ready. Deleting a tenant removes only its limits.",
        footer = {"", "Example:", "  qonnect delete app bookinfo --wait"})
public final class DeleteCommand extends BaseCommand {
    enum ResourceType {
        app,
        tenant;

        static final class Converter extends KindConverter<ResourceType> {
            Converter() {
                super(values());
            }
        }
    }

    enum Output {
        text,
        name
    }

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            converter = ResourceType.Converter.class,
            completionCandidates = ResourceType.Converter.class,
            description = "${COMPLETION-CANDIDATES}; or KIND/NAME.")
    KindConverter.KindAndName<ResourceType> what = new KindConverter.KindAndName<>(ResourceType.app, null);

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "NAME", description = "One or more names.")
    List<String> more = List.of();

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Option(names = "--orphan", description = "Leave all objects running, and stop managing them.")
    boolean orphan;

    @Mixin
    GenerationOption generation = new GenerationOption();

    @Mixin
    TakeOverOption takeOver = new TakeOverOption();

    @Mixin
    WaitOptions waiting = new WaitOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        if (what.kind() == ResourceType.tenant) {
            new TenantPublisher(connection, console(), connection.change(takeOver.headers()))
                    .delete(new ResourceType.Converter().requireNames(what, more));
            return ExitCode.OK;
        }
        List<AppKey> keys = new ResourceType.Converter()
                .requireNames(what, more).stream()
                        .map(namespace::app)
                        .distinct()
                        .toList();
        ExpectedGeneration expected = generation.expected();
        if (expected != null && keys.size() > 1) {
            throw RequestFailed.usage("--if-generation goes with one application.");
        }
        ChangeContext context = connection.change(takeOver.headers().expecting(expected));
        return new SpecPublisher(connection, console(), waiting, context, output == Output.name)
                .delete(keys.stream()
                        .map(key -> new DeleteApplication(key, orphan))
                        .toList());
    }
}

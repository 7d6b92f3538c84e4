package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.VersionHistoryFormatter;
import io.qonnect.client.changes.input.StoredSpecReader;
import io.qonnect.client.store.versions.FailedVersions;
import io.qonnect.client.store.versions.HistoryEntry;
import io.qonnect.client.store.versions.SecretValueMasker;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        header = "List the versions of an application",
        description = "Lists the last ten versions of an application, with their authors, times and changes.",
        footer = {
            "",
            "Examples:",
            "  qonnect history bookinfo",
            "  qonnect history bookinfo 12     # its document, without the values of Secrets"
        })
public class HistoryCommand extends BaseCommand {
    enum Output {
        text,
        json,
        yaml
    }

    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "GENERATION",
            description = "Print the document of this version.")
    @Nullable
    Long generation;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        NamedVersions named = NamedVersions.read(connection, namespace.parse(name), ApplicationName::toRead);
        AppKey key = named.key();
        VersionHistory versions = named.history();
        if (generation != null) {
            Object document =
                    SecretValueMasker.of(key, StoredSpecReader.completeSpec(versions.wish(versions.at(generation))));
            console().raw(output == Output.json ? DisplayFormatter.json(document) : DisplayFormatter.yaml(document));
            return ExitCode.OK;
        }
        List<HistoryEntry> entries = HistoryEntry.of(versions);
        switch (output) {
            case text -> {
                FailedVersions failed =
                        new FailedVersions(versions, connection.change().rollouts(), key);
                console().raw(VersionHistoryFormatter.text(entries, failed));
            }
            case json -> console().raw(DisplayFormatter.json(entries));
            case yaml -> console().raw(DisplayFormatter.yaml(entries));
        }
        if (entries.size() > 1) {
            console().suggestNext("diff " + DisplayFormatter.app(key));
        }
        return ExitCode.OK;
    }
}

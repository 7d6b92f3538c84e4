package io.qonnect.cli.command.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.text.DisplayFormatter;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "context",
        description = "Shows the federation that `up` left running: Kafka, etcd, kubeconfigs.",
        footer = {"", "Example:", "  qonnect context -o json"})
public final class ContextCommand extends BaseCommand {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            defaultValue = "text",
            description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Format format = Format.text;

    enum Format {
        text,
        json,
        yaml
    }

    @Override
    public Integer call() {
        FederationContext context = connection.context();
        switch (format) {
            case json -> console().raw(DisplayFormatter.json(context.content()));
            case yaml -> console().raw(DisplayFormatter.yaml(context.content()));
            case text ->
                context.content().properties().forEach(e -> console().data(e.getKey() + ": " + text(e.getValue())));
        }
        console().suggestNext("get clusters");
        return ExitCode.OK;
    }

    private static String text(JsonNode value) {
        if (value.isValueNode()) {
            return value.asText();
        }
        StringJoiner lines = new StringJoiner("");
        if (value.isArray()) {
            value.forEach(v -> lines.add("\n  " + (v.isValueNode() ? v.asText() : v.toString())));
        } else {
            value.properties()
                    .forEach(e -> lines.add("\n  " + e.getKey() + ": "
                            + (e.getValue().isValueNode()
                                    ? e.getValue().asText()
                                    : e.getValue().toString())));
        }
        return lines.toString();
    }
}

package io.qonnect.cli.command.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.cli.remote.GatewaySelector;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.cli.render.Table;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "context",
        header = "Show or choose the installation that commands use",
        description =
                "Shows where commands go: the gateway and user of a login, or Kafka, etcd and kubeconfigs of `up`.",
        footer = {
            "",
            "Examples:",
            "  qonnect context -o json",
            "  qonnect context --list",
            "  qonnect context --use qonnect.example.org"
        })
public final class ContextCommand extends BaseCommand {
    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Format format = Format.text;

    @Option(names = "--list", description = "List all contexts.")
    boolean list;

    @Option(
            names = "--use",
            paramLabel = "NAME",
            description = "Make a login or an installation the current context, or default, which is that of `up`.")
    @Nullable
    String use;

    /**
     * A line of the list.
     *
     * @param gateway null = the context is of {@code up} or {@code install}
     */
    record Entry(
            String name,
            boolean current,
            @Nullable String gateway,
            @Nullable String user) {}

    enum Format {
        text,
        json,
        yaml
    }

    @Override
    public Integer call() throws IOException {
        if (use != null) {
            use(use);
        }
        if (list) {
            printList();
        }
        if (use == null && !list) {
            print(connection
                    .gateway()
                    .map(ContextCommand::describe)
                    .or(() -> connection
                            .installation()
                            .map(installed -> Json.mapper()
                                    .createObjectNode()
                                    .put("cluster", installed.name())
                                    .put("kubeContext", installed.cluster().name())
                                    .put("bootstrapServers", installed.kafka().bootstrapServers())))
                    .orElseGet(() -> connection.context().content()));
        }
        if (!list) {
            console().suggestNext("get clusters");
        }
        return ExitCode.OK;
    }

    private void use(String name) {
        LoginStore logins = new LoginStore(System.getenv());
        if (!logins.has(name) && !logins.hasInstallation(name) && !name.equals(FederationContext.DEFAULT_NAME)) {
            throw RequestFailed.notAccepted(
                    "There is no login " + SafeText.quoted(name)
                            + "; `context --list` shows all. Other federations of `up` are named with --context or $QONNECT_CONTEXT.");
        }
        logins.use(name);
        console().message("The current context is \"" + name + "\".");
        new GatewaySelector(System.getenv()).warningOfVariables(name).ifPresent(console()::message);
    }

    private void printList() throws IOException {
        LoginStore logins = new LoginStore(System.getenv());
        String selected = logins.selected(null);
        List<Entry> entries = new ArrayList<>();
        Stream.concat(FederationContext.names(System.getenv()).stream(), logins.installations().stream())
                .forEach(name -> entries.add(new Entry(name, name.equals(selected), null, null)));
        logins.names()
                .forEach(name -> logins.read(name)
                        .ifPresent(login -> entries.add(new Entry(
                                name, name.equals(selected), login.gateway().toString(), login.user()))));
        if (format != Format.text) {
            print(Json.mapper().valueToTree(Map.of("items", entries)));
        } else if (entries.isEmpty()) {
            console().message("There is no context. `login URL` and `up` make one.");
        } else {
            Table table = new Table(List.of("NAME", "CURRENT", "GATEWAY", "USER"));
            entries.forEach(entry -> table.row(List.of(
                    entry.name(),
                    entry.current() ? "*" : "-",
                    Objects.requireNonNullElse(entry.gateway(), "-"),
                    Objects.requireNonNullElse(entry.user(), "-"))));
            console().raw(table.text());
        }
    }

    /** Asks a gateway who the user is. No token is shown. */
    private static JsonNode describe(GatewayClient gateway) {
        GatewayReply session = gateway.session();
        ObjectNode content = Json.mapper().createObjectNode();
        gateway.context().ifPresent(name -> content.put("name", name));
        content.putObject("gateway")
                .put("address", gateway.address().toString())
                .put("login", SafeText.plain(session.required("login")))
                .put("version", SafeText.plain(session.required("version")));
        content.put("user", SafeText.plain(session.required("user"), 300));
        Json.tryRead(session.body(), JsonNode.class).ifPresent(whole -> content.set("rights", whole.get("rights")));
        return content;
    }

    private void print(JsonNode content) {
        switch (format) {
            case json -> console().raw(DisplayFormatter.json(content));
            case yaml -> console().raw(DisplayFormatter.yaml(content));
            case text -> content.properties().forEach(e -> console().data(e.getKey() + ": " + text(e.getValue())));
        }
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

package io.qonnect.cli.command.application;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.cli.remote.GatewayQueries;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.seal.DocumentSealer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.seal.SealingStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The half of {@code publish} and {@code diff} that stays on the user's machine after a login. Files are read, charts rendered and Secrets sealed here, and the gateway gets only the finished document. */
final class DocumentForwarder {
    private final GatewayClient gateway;
    private final CommandSpec command;
    private final Console console;

    DocumentForwarder(GatewayClient gateway, CommandSpec command) {
        this.gateway = gateway;
        this.command = command;
        console = Console.of(command);
    }

    /**
     * Runs the command in the gateway, and returns its exit code.
     *
     * @param prepared null = the command names no file
     */
    int run(PublishInputOptions input, @Nullable PreparedApplication prepared) {
        return gateway.run(
                arguments(input, prepared != null),
                prepared == null ? null : seal(prepared),
                console.terminal(),
                console.out(),
                console.err());
    }

    private String seal(PreparedApplication prepared) {
        byte[] document = prepared.bytes();
        AppKey key = prepared.application().key();
        Optional<SealingStatus> sealing = DocumentSealer.hasClearValues(document)
                ? GatewayQueries.sealing(gateway, key.namespace()).filter(status -> !status.undone())
                : Optional.empty();
        ReadResult<byte[]> sealed = sealing.map(
                        status -> DocumentSealer.seal(document, key.namespace(), status.publicKey()))
                .orElse(ReadResult.ok(document));
        return new String(
                sealed.value().orElseThrow(() -> ChangeRefusal.of(key, sealed.problems())), StandardCharsets.UTF_8);
    }

    /** Returns the arguments without the options that made the document. Those may hold a password, as {@code --set} does. */
    private List<String> arguments(PublishInputOptions input, boolean hasDocument) {
        ParseResult parsed = command.commandLine().getParseResult();
        List<String> arguments = new ArrayList<>(List.of(command.name()));
        if (hasDocument) {
            arguments.addAll(List.of("-f", "-"));
        }
        arguments.addAll(TypedArguments.options(parsed, option -> !input.shapesDocument(option)));
        arguments.add("--");
        arguments.addAll(TypedArguments.positionals(parsed));
        return arguments;
    }
}

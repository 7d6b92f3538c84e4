package io.qonnect.cli.command.application;

import io.qonnect.cli.access.GatewayCall;
import io.qonnect.cli.access.KafkaFederationAccess;
import io.qonnect.kb.record.ChangeHeaders;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The option {@code --take-over}, which lets a command change an application that is owned by an Application resource
 * in a Kubernetes cluster.
 */
final class TakeOverOption {
    @Option(
            names = "--take-over",
            description =
                    "Go on although a resource in a hub is the owner, and end that ownership. With adopt, also take objects from such an application, or take back objects that were handed over.")
    private boolean wanted;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli injects this field before it runs the command
    private CommandSpec mixin;

    /**
     * Returns the record headers for a change, which name its author and whether the change takes the application over.
     */
    ChangeHeaders headers() {
        String author = GatewayCall.of(mixin)
                .map(call -> call.federation().author())
                .orElseGet(KafkaFederationAccess::statedAuthor);
        return ChangeHeaders.by(author).takingOver(wanted);
    }

    boolean isWanted() {
        return wanted;
    }
}

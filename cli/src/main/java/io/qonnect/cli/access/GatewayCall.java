package io.qonnect.cli.access;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What a command gets from the gateway that runs it, instead of Kafka and the user's files.
 *
 * @param document the application that the user's command line has read for {@code -f}; null = none
 */
public record GatewayCall(
        FederationAccess federation, @Nullable String document) {
    /** A root command that knows whether a gateway runs its subcommands. */
    public interface Owner {
        Optional<GatewayCall> gatewayCall();
    }

    /** Returns the call that a command or one of its mixins belongs to; empty = the command runs on the user's machine. */
    public static Optional<GatewayCall> of(CommandSpec command) {
        return Optional.ofNullable(command.commandLine())
                .map(line -> line.getCommandSpec().root().userObject())
                .flatMap(root -> root instanceof Owner owner ? owner.gatewayCall() : Optional.empty());
    }
}

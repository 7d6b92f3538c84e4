package io.qonnect.cli.served;

import io.qonnect.cli.console.Terminal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command line that a gateway is to run.
 *
 * @param arguments as the user typed them, without the program's name
 * @param document the finished application that {@code -f -} stands for; null = none
 */
public record CommandRequest(
        List<String> arguments, Terminal terminal, @Nullable String document) {
    public CommandRequest {
        arguments = List.copyOf(arguments);
    }
}

package io.qonnect.cli.remote;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.KubectlArguments;
import io.qonnect.cli.console.OutputClosedException;
import io.qonnect.cli.console.Terminal;
import io.qonnect.cli.render.Colours;
import io.qonnect.client.RequestFailed;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Sends a command line to the selected gateway without parsing it. */
public final class CommandForwarder {

    private CommandForwarder() {}

    /**
     * Runs a command in the gateway, and returns its exit code; empty = no gateway is selected, or help is asked for.
     *
     * @param arguments as {@link KubectlArguments#normalize} returns them
     */
    public static OptionalInt forward(
            List<String> arguments,
            Map<String, String> environment,
            Terminal terminal,
            PrintWriter out,
            PrintWriter err) {
        try {
            List<String> options = arguments.contains("--") ? arguments.subList(0, arguments.indexOf("--")) : arguments;
            if (options.contains("-h") || options.contains("--help")) {
                return OptionalInt.empty();
            }
            Optional<GatewayClient> gateway = new GatewaySelector(environment)
                    .select(
                            value(options, "--context").orElse(null),
                            value(options, "--bootstrap-servers").isPresent());
            return gateway.isEmpty()
                    ? OptionalInt.empty()
                    : OptionalInt.of(gateway.get().run(arguments, null, terminal, out, err));
        } catch (OutputClosedException closed) {
            return OptionalInt.of(ExitCode.UNREAD);
        } catch (RequestFailed failed) {
            failed.sentences().forEach(sentence -> err.println(new Colours(terminal.errColours()).fault(sentence)));
            err.flush();
            return OptionalInt.of(ExitCode.of(failed));
        }
    }

    /** Returns the value of an option; an empty text if the option is the last word. */
    private static Optional<String> value(List<String> options, String name) {
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).equals(name)) {
                return Optional.of(i + 1 < options.size() ? options.get(i + 1) : "");
            }
            if (options.get(i).startsWith(name + "=")) {
                return Optional.of(options.get(i).substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }
}

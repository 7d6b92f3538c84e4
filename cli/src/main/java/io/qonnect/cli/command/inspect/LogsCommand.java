package io.qonnect.cli.command.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        description = "Shows the log of a process that `up` started; without a name, lists the processes.",
        footer = {"", "Examples:", "  qonnect logs lead-1", "  qonnect logs lead-1 -f"})
public final class LogsCommand extends BaseCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Parameters(index = "0", arity = "0..1", paramLabel = "PROCESS", description = "Such as lead-1.")
    @Nullable
    String name;

    @Option(
            names = "--tail",
            paramLabel = "N",
            defaultValue = "200",
            description = "Number of last lines; default ${DEFAULT-VALUE}, 0 = all.")
    int tail = 200;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new lines.")
    boolean follow;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() throws IOException {
        FederationContext context = connection.context();
        JsonNode logs = context.content().path("logs");
        if (name == null) {
            logs.fieldNames().forEachRemaining(console()::data);
            console().suggestNext("logs lead-1");
            return ExitCode.OK;
        }
        if (!logs.has(name)) {
            throw RequestFailed.notAccepted("There is no process \"" + name + "\" in " + context.name() + "; `"
                    + console().commands().of("logs") + "` lists them.");
        }
        Path file = Path.of(logs.path(name).asText());
        if (!Files.isReadable(file)) {
            throw RequestFailed.notAccepted("The log of " + name + " is not there any more: " + file + ".");
        }
        // unlike Files.newBufferedReader, this reader replaces malformed bytes instead of failing
        try (BufferedReader log =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            last(log).forEach(console()::data);
            while (follow) {
                String line = log.readLine();
                if (line == null) {
                    Thread.sleep(POLL_INTERVAL.toMillis());
                } else {
                    console().data(line);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        console().suggestNext("events");
        return ExitCode.OK;
    }

    private Deque<String> last(BufferedReader log) throws IOException {
        Deque<String> last = new ArrayDeque<>();
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            last.add(line);
            if (tail > 0 && last.size() > tail) {
                last.remove();
            }
        }
        return last;
    }
}

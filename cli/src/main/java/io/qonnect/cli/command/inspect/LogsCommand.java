package io.qonnect.cli.command.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.PodLogsFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        header = "Print the kubectl commands for the logs of pods",
        description = {
            "For an application, prints the kubectl command for the log of each pod. QONNECT itself reads no logs of pods.",
            "For a process that `up` started, shows its log; without a name, lists the processes."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect logs bookinfo/reviews",
            "  qonnect logs lead-1",
            "  qonnect logs lead-1 -f"
        })
public final class LogsCommand extends BaseCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Matches the names that mean a process even where there is no list of processes. */
    private static final Pattern PROCESS = Pattern.compile("(lead|streams|kafka|etcd)-[0-9]+");

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP|PROCESS",
            description = "An application, APP/COMPONENT or a pod; or a process, such as lead-1.")
    @Nullable
    String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "COMPONENT", description = "Only this component.")
    @Nullable
    String component;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            converter = ClusterNameConverter.class,
            description = "Only the pods in this cluster. Default: all clusters, but at most 10 sites of a component.")
    @Nullable
    String cluster;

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
        if (name != null && !isProcess(name)) {
            return printPodCommands(name);
        }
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

    private boolean isProcess(String text) {
        return namespace.name == null
                && cluster == null
                && component == null
                && (PROCESS.matcher(text).matches()
                        || (connection.isContext()
                                && connection.context().content().path("logs").has(text)));
    }

    private int printPodCommands(String text) {
        FederationView view =
                connection.view(GetCommand.ResourceType.pods.parts().toArray(ViewTopic[]::new));
        List<String> ofPod = PodLogsFormatter.linesOfPod(view, namespace::matches, text, Optional.ofNullable(cluster));
        List<String> lines = ofPod.isEmpty() ? linesOfApplication(view, text) : ofPod;
        console()
                .message(
                        lines.isEmpty()
                                ? (cluster == null
                                        ? "It is in no cluster, so it has no pods."
                                        : "It has no copy in " + cluster + ".")
                                : "The logs of pods stay in their clusters. To read them, run:");
        lines.forEach(console()::data);
        return ExitCode.OK;
    }

    private List<String> linesOfApplication(FederationView view, String text) {
        ApplicationName.Target target = namespace.parse(text, component).toRead(view);
        AppKey key = target.application();
        ApplicationSpec spec = CurrentSpec.of(key, view.wishes())
                .orElseThrow(() -> RequestFailed.notAccepted("There is no process, application or pod "
                        + SafeText.quoted(text) + ". "
                        + ApplicationLookup.elsewhere(view, key)
                                .orElse("`" + console().commands().of("get pods") + "` lists the pods"
                                        + (connection.isContext()
                                                ? ", and `"
                                                        + console().commands().of("logs") + "` the processes."
                                                : "."))));
        if (target.component() != null && spec.component(target.component()).isEmpty()) {
            throw RequestFailed.notAccepted("There is no component " + SafeText.quoted(target.component())
                    + " in application \"" + DisplayFormatter.app(key) + "\".");
        }
        return PodLogsFormatter.lines(view, key, target.component(), Optional.ofNullable(cluster));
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

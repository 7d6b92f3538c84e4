package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.EventLineFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "events",
        description = "Shows what happened, oldest first.",
        footer = {"", "Examples:", "  qonnect events", "  qonnect events bookinfo -w", "  qonnect events fog-cost"})
public final class EventsCommand extends BaseCommand {
    enum Output {
        text,
        json,
        yaml
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP|CLUSTER",
            description = "Only events of this application or cluster.")
    @Nullable
    String name;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Option(
            names = {"-w", "--watch"},
            description = "Keep showing new events.")
    boolean watch;

    @Option(
            names = "--last",
            paramLabel = "N",
            defaultValue = "50",
            description = "Number of past events; default ${DEFAULT-VALUE}.")
    int last = 50;

    @Override
    public Integer call() {
        if (last < 0) {
            throw RequestFailed.usage("--last is " + last + "; it must be 0 or more.");
        }
        FederationView view = new FederationView();
        try (TopicFollower follower = connection.follow(view, ConnectionOptions.ViewTopic.Events)) {
            connection.readToEnd(follower);
            List<Event> past = view.events().stream().filter(this::matches).toList();
            if (past.isEmpty()) {
                console()
                        .message(
                                name == null
                                        ? "There are no events yet."
                                        : "There is no event of \"" + DisplayFormatter.plain(name)
                                                + "\", neither as an application nor as a cluster; those of the last 7 days are kept.");
            }
            show(past.subList(Math.max(0, past.size() - last), past.size()));
            int seen = view.events().size();
            while (watch && !Thread.currentThread().isInterrupted()) {
                follower.pollMore(Duration.ofMillis(500));
                List<Event> all = view.events();
                all.subList(seen, all.size()).stream().filter(this::matches).forEach(this::show);
                seen = all.size();
            }
        }
        console().suggestNext("get apps");
        return ExitCode.OK;
    }

    private boolean matches(Event event) {
        return name == null
                || ArgumentParser.app(name).toString().equals(event.application())
                || new ClusterNameConverter().convert(name).equals(event.cluster());
    }

    private void show(List<Event> events) {
        if (watch || output == Output.text) {
            events.forEach(this::show);
        } else {
            Map<String, List<Event>> all = Map.of("items", events);
            console().raw(output == Output.json ? DisplayFormatter.json(all) : DisplayFormatter.yaml(all));
        }
    }

    private void show(Event event) {
        switch (output) {
            case text -> console().page(EventLineFormatter.text(event) + "\n");
            case json -> console().data(Json.text(event));
            case yaml -> console().raw("---\n" + DisplayFormatter.yaml(event));
        }
    }
}

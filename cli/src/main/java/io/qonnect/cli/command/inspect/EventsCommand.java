package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.command.options.SortOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.EventLineFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "events",
        header = "Show what happened",
        description = "Shows what happened, oldest first.",
        footer = {
            "",
            "Examples:",
            "  qonnect events",
            "  qonnect events bookinfo -w",
            "  qonnect events fog-cost",
            "  qonnect events -n shop --types Warning"
        })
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

    @Option(
            names = "--for",
            paramLabel = "KIND/NAME",
            description = "The same as APP|CLUSTER, as kubectl takes it: app/NAME or cluster/NAME.")
    @Nullable
    String subject;

    @Option(names = "--types", split = ",", paramLabel = "Normal|Warning", description = "Only events of these types.")
    List<Event.Severity> types = List.of();

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Mixin
    SortOption order = new SortOption();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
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
        if (name != null && subject != null) {
            throw RequestFailed.usage("Give a name or --for, not both.");
        }
        name = name == null ? subject : name;
        FederationView view = new FederationView();
        try (ViewFeed follower = name != null || selection.hasSelector()
                ? connection.follow(view, ViewTopic.Events, ViewTopic.Applications)
                : connection.follow(view, ViewTopic.Events)) {
            connection.readToEnd(follower);
            Predicate<Event> wanted = filter(view);
            List<Event> past = view.events().stream().filter(wanted).toList();
            if (past.isEmpty()) {
                console()
                        .message(
                                name == null
                                        ? "There are no events"
                                                + (selection.describe().isEmpty() && types.isEmpty()
                                                        ? " yet"
                                                        : (types.isEmpty() ? "" : " of these types")
                                                                + selection.describe())
                                                + "."
                                        : "There is no event of \"" + DisplayFormatter.plain(name)
                                                + "\", neither as an application nor as a cluster; those of the last 7 days are kept."
                                                + ApplicationLookup.elsewhere(
                                                                view,
                                                                selection
                                                                        .namespace()
                                                                        .parse(name)
                                                                        .toRead(view)
                                                                        .application())
                                                        .map(hint -> " " + hint)
                                                        .orElse(""));
            }
            show(order.sort(
                    EventLineFormatter.COLUMNS,
                    past.subList(Math.max(0, past.size() - last), past.size()),
                    event -> event,
                    false));
            int seen = view.events().size();
            while (watch && !Thread.currentThread().isInterrupted()) {
                follower.pollMore(Duration.ofMillis(500));
                List<Event> all = view.events();
                all.subList(seen, all.size()).stream().filter(wanted).forEach(this::show);
                seen = all.size();
            }
        }
        console().suggestNext("get apps");
        return ExitCode.OK;
    }

    private Predicate<Event> filter(FederationView view) {
        Predicate<Event> ofType = event -> types.isEmpty() || types.contains(event.severity());
        Predicate<Event> selected = event -> event.application() == null
                ? selection.namespace().name == null && !selection.hasSelector()
                : selection.matches(view, AppKey.parse(event.application()));
        if (name == null) {
            return ofType.and(selected);
        }
        String cluster = new ClusterNameConverter().convert(name);
        boolean isCluster = view.events().stream().anyMatch(event -> cluster.equals(event.cluster()));
        ApplicationName typed = selection.namespace().parse(name);
        String application = (isCluster ? typed.asWritten() : typed.toRead(view).application()).toString();
        return ofType.and(selected)
                .and(event -> application.equals(event.application()) || cluster.equals(event.cluster()));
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

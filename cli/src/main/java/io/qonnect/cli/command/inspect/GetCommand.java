package io.qonnect.cli.command.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ConnectionOptions.ViewTopic;
import io.qonnect.cli.command.options.EtcdOption;
import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.ResourceListing;
import io.qonnect.cli.page.ResourceListings;
import io.qonnect.cli.render.Table;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.doctor.DiagnosisInput;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.publish.ApplicationExporter;
import io.qonnect.client.source.LatestReadings;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.AppStatus;
import io.qonnect.client.view.ComponentStatus;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "get",
        description = "Lists apps, components, claims, clusters, leads, sources or tenants.",
        footer = {
            "",
            "Examples:",
            "  qonnect get apps",
            "  qonnect get app bookinfo -o yaml > app.yaml   # to edit and apply",
            "  qonnect get components bookinfo -w      # watch a move, copy by copy",
            "  qonnect get claims                      # also deleted ones that are kept",
            "  qonnect get clusters -o wide",
            "  qonnect get clusters -o name            # one kind/name per line, for scripts",
            "  qonnect get sources                     # results, and clusters reached",
            "  qonnect get leads --etcd http://etcd.example.org:2379"
        })
public final class GetCommand extends BaseCommand {
    private static final Duration POLL_TIME = Duration.ofMillis(500);

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            converter = ResourceType.Converter.class,
            completionCandidates = ResourceType.Converter.class,
            description = "One of ${COMPLETION-CANDIDATES}; or KIND/NAME.")
    public KindConverter.KindAndName<ResourceType> what = new KindConverter.KindAndName<>(ResourceType.apps, null);

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME",
            description = "Names to list; for components and claims, names of applications.")
    List<String> more = List.of();

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "List all namespaces (the default); overrides -n.")
    boolean everywhere;

    @Mixin
    public ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.table;

    @Mixin
    public EtcdOption etcd = new EtcdOption();

    private List<String> names = List.of();
    private final LatestReadings readings = new LatestReadings();

    /** The reason why the present lead is unknown; empty when it is known. */
    private String whyUnknown = "";

    @Option(
            names = {"-w", "--watch"},
            description = "Keep showing changes.")
    boolean watch;

    enum Output {
        table,
        wide,
        json,
        yaml,
        name
    }

    public enum ResourceType {
        apps,
        components,
        claims,
        clusters,
        leads,
        tenants,
        sources;

        /** The topics that the listing needs. Reading all topics would need much more memory. */
        public List<ViewTopic> parts() {
            return switch (this) {
                // whether the calls of an application arrive depends on the networks of the clusters
                case apps ->
                    List.of(ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Reports, ViewTopic.Clusters);
                case components, claims -> List.of(ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Reports);
                case clusters ->
                    List.of(ViewTopic.Clusters, ViewTopic.Profiles, ViewTopic.Decisions, ViewTopic.Reports);
                case leads -> List.of(ViewTopic.Decisions);
                case tenants -> List.of(ViewTopic.Applications);
                case sources -> List.of(ViewTopic.Applications, ViewTopic.Profiles);
            };
        }

        static final class Converter extends KindConverter<ResourceType> {
            Converter() {
                super(values());
            }
        }
    }

    @Override
    public Integer call() {
        names = new ResourceType.Converter().names(what, more);
        if (everywhere) {
            namespace.name = null;
        }
        switch (what.kind()) {
            case apps ->
                show(
                        ResourceListings.APPS,
                        a -> namespace.matches(a.application()),
                        (a, name) -> a.application().equals(namespace.app(name)));
            case components ->
                show(ResourceListings.COMPONENTS, c -> namespace.matches(c.application()), this::isNamed);
            case claims ->
                show(
                        ResourceListings.CLAIMS,
                        c -> namespace.matches(c.application()),
                        (c, name) -> isClaimName(name)
                                ? ResourceListings.CLAIMS
                                        .name()
                                        .apply(c)
                                        .endsWith("/" + name.replaceFirst("^claim/", ""))
                                : c.application().equals(namespace.app(name)));
            case tenants ->
                show(
                        ResourceListings.TENANTS,
                        t -> true,
                        (t, name) -> t.tenant().namespace().equals(withoutKind(name)));
            case clusters ->
                show(
                        ResourceListings.CLUSTERS,
                        c -> true,
                        (c, name) -> c.cluster().equals(withoutKind(name)));
            case sources ->
                show(
                        ResourceListings.sources(readings, Clock.systemUTC()),
                        s -> true,
                        (s, name) -> s.source().equals(withoutKind(name)));
            case leads ->
                show(
                        ResourceListings.leads(this::leaseEpoch),
                        l -> true,
                        (l, name) -> l.lead().equals(withoutKind(name)));
        }
        return ExitCode.OK;
    }

    /**
     * Asks etcd for the current lead's epoch. Returns 0 if nobody leads, and null if etcd cannot be asked or there has
     * never been a lead.
     */
    private @Nullable Long leaseEpoch(FederationView view) {
        Optional<String> systemId = view.decisionState().systemId();
        if (systemId.isEmpty()) {
            return null;
        }
        List<DiagnosisInput.Etcd> members = etcd.members(connection, systemId.get());
        Long leaseEpoch = EtcdOption.leaseEpoch(members);
        whyUnknown = leaseEpoch == null ? EtcdOption.whyUnknown(members) : "";
        return leaseEpoch;
    }

    /** Removes the kind that {@code -o name} prints before a name. */
    private static String withoutKind(String name) {
        return name.substring(name.indexOf('/') + 1);
    }

    /**
     * Whether a name selects the component. The name is either that of the component's application, or
     * {@code ns/app/component} with an optional prefix {@code component/}.
     */
    private boolean isNamed(ComponentStatus component, String name) {
        return isComponentName(name)
                ? ResourceListings.COMPONENTS
                        .name()
                        .apply(component)
                        .endsWith("/" + name.replaceFirst("^component/", ""))
                : component.application().equals(namespace.app(name));
    }

    /**
     * Whether a name refers to a component. Counting the parts is not enough, because {@code application/ns/app} has
     * three parts too.
     */
    private static boolean isComponentName(String component) {
        return component.split("/", -1).length > 2 && !component.matches("application/[^/]+/[^/]+");
    }

    /** Whether a name has the form {@code ns/app/cluster/claim} of {@code -o name}, and so is not an application's. */
    private static boolean isClaimName(String name) {
        return name.split("/", -1).length > 3;
    }

    private <T> void show(ResourceListing<T> listing, Predicate<T> byNamespace, BiPredicate<T, String> isNamed) {
        Predicate<T> filter =
                byNamespace.and(item -> names.isEmpty() || names.stream().anyMatch(n -> isNamed.test(item, n)));
        FederationView view = new FederationView();
        try (TopicFollower follower = what.kind() == ResourceType.sources
                ? connection.followPresent(view, readings, what.kind().parts())
                : connection.followPresent(view, what.kind().parts())) {
            List<T> items = listing.items().apply(view).stream().filter(filter).toList();
            List<String> missing = names.stream()
                    .filter(n -> items.stream().noneMatch(item -> isNamed.test(item, n)))
                    .map(n -> "There is no " + singular() + " \"" + DisplayFormatter.plain(n) + "\".")
                    .toList();
            if (watch && (output == Output.json || output == Output.yaml)) {
                // print one document per item, the format in which --watch prints the later changes
                show(listing, view, items);
            } else if (!items.isEmpty() || missing.isEmpty() || watch) {
                printInitial(listing, view, items);
            }
            if (watch) {
                watch(listing, filter, view, follower, items);
            } else if (!missing.isEmpty()) {
                throw RequestFailed.notAccepted(missing);
            }
            suggestNext(items.isEmpty());
        }
    }

    private String singular() {
        return what.kind().name().replaceFirst("s$", "")
                + (what.kind() == ResourceType.components || what.kind() == ResourceType.claims
                        ? " of application"
                        : "");
    }

    /**
     * Returns the value to print as JSON or YAML. As in kubectl, the value is a list, unless a single item was
     * requested by name.
     */
    private Object all(FederationView view, List<?> items) {
        boolean one = names.size() == 1
                && switch (what.kind()) {
                    case components -> isComponentName(names.get(0));
                    case claims -> isClaimName(names.get(0));
                    default -> true;
                };
        List<Object> all = items.stream().map(item -> document(view, item)).toList();
        return one && all.size() == 1 ? all.get(0) : Map.of("items", all);
    }

    /**
     * Returns the value to print for one item. An application becomes a document that can be published again, with an
     * additional {@code status}.
     */
    public static Object document(FederationView view, Object item) {
        if (!(item instanceof AppStatus app)) {
            return item;
        }
        AppKey key = app.application();
        ObjectNode document = Optional.ofNullable(view.wishes().get(key))
                .flatMap(Wish::wanted)
                .map(spec -> ApplicationExporter.document(key, ApplicationExporter.written(view, key, spec)))
                .orElseGet(() -> ApplicationExporter.head(key));
        return document.set("status", Json.mapper().valueToTree(app));
    }

    private <T> void printInitial(ResourceListing<T> listing, FederationView view, List<T> items) {
        switch (output) {
            case json -> console().raw(DisplayFormatter.json(all(view, items)));
            case yaml -> console().raw(DisplayFormatter.yaml(all(view, items)));
            case name -> items.forEach(i -> console().data(listing.name().apply(i)));
            case table, wide -> {
                // do not fit the table to the terminal with --watch, because the rows that are appended later must have
                // the same columns
                int width = watch ? Integer.MAX_VALUE : Console.width();
                String text = table(listing, items).text(width, what.kind() == ResourceType.components ? 2 : 1);
                console().raw(Console.colours().states(text));
                if (items.isEmpty()) {
                    console()
                            .message("There are no " + what.kind()
                                    + (namespace.name == null ? " yet." : " in namespace " + namespace.name + "."));
                }
            }
        }
    }

    private <T> Table table(ResourceListing<T> listing, List<T> items) {
        return listing.table(items, output == Output.wide);
    }

    /** Prints every item whose text has changed, until the process is interrupted. */
    private <T> void watch(
            ResourceListing<T> listing,
            Predicate<T> filter,
            FederationView view,
            TopicFollower follower,
            List<T> shownFirst) {
        Function<T, String> identity = listing.name();
        Map<String, String> shown = new HashMap<>();
        shownFirst.forEach(i -> shown.put(identity.apply(i), format(listing, view, i)));
        while (!Thread.currentThread().isInterrupted()) {
            follower.pollMore(POLL_TIME);
            List<T> now = listing.items().apply(view).stream().filter(filter).toList();
            List<T> changed = now.stream()
                    .filter(i -> !format(listing, view, i).equals(shown.get(identity.apply(i))))
                    .toList();
            changed.forEach(i -> shown.put(identity.apply(i), format(listing, view, i)));
            show(listing, view, changed);
            Set<String> present = now.stream().map(identity).collect(Collectors.toSet());
            List<String> gone =
                    shown.keySet().stream().filter(k -> !present.contains(k)).toList();
            gone.forEach(k -> console().message(k + " is gone."));
            gone.forEach(shown::remove);
        }
    }

    private <T> void show(ResourceListing<T> listing, FederationView view, List<T> changed) {
        if (changed.isEmpty()) {
            return;
        }
        switch (output) {
            case json -> changed.forEach(i -> console().data(Json.text(document(view, i))));
            case yaml -> changed.forEach(i -> console().raw("---\n" + DisplayFormatter.yaml(document(view, i))));
            case name -> changed.forEach(i -> console().data(listing.name().apply(i)));
            case table, wide ->
                console().raw(Console.colours().states(table(listing, changed).rowsOnly()));
        }
    }

    private <T> String format(ResourceListing<T> listing, FederationView view, T whole) {
        T item = listing.stable().apply(whole);
        return switch (output) {
            case json, yaml -> Json.text(document(view, item));
            case table, wide ->
                listing.table(List.of(item), output == Output.wide).rowsOnly();
            case name -> listing.name().apply(item);
        };
    }

    private void suggestNext(boolean nothingListed) {
        switch (what.kind()) {
            case apps -> console().suggestNext(nothingListed ? "publish -f FILE" : "describe app " + app());
            case components -> console().suggestNext("explain " + app());
            case clusters -> console().suggestNext("describe cluster " + (names.isEmpty() ? "CLUSTER" : names.get(0)));
            case sources -> console().suggestNext("doctor");
            case claims, tenants -> console().suggestNext("get apps");
            case leads -> {
                if (!whyUnknown.isEmpty()) {
                    console()
                            .message("LedLast: it led last. Only etcd knows whether it still leads; " + whyUnknown
                                    + ".");
                }
                console().suggestNext("events");
            }
        }
    }

    private String app() {
        return names.isEmpty() || isComponentName(names.get(0))
                ? "APP"
                : DisplayFormatter.app(namespace.app(names.get(0)));
    }
}

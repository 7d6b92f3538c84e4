package io.qonnect.cli.command.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.command.options.SortOption;
import io.qonnect.cli.page.ResourceListing;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.versions.SecretValueMasker;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps that {@code get} and {@code top} share: read, select, sort, print and watch. */
abstract class ListingCommand extends BaseCommand {
    private static final Duration POLL_TIME = Duration.ofMillis(500);

    private static final int MAX_LABEL_COLUMNS = 16;
    private static final int MAX_LABEL_NAME = 63;

    enum Output {
        table,
        wide,
        json,
        yaml,
        name
    }

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Mixin
    SortOption order = new SortOption();

    @Mixin
    public ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description =
                    "One of ${COMPLETION-CANDIDATES}, jsonpath=TEMPLATE, custom-columns=TITLE:PATH,...; default ${DEFAULT-VALUE}.")
    Output output = Output.table;

    @Option(names = "--no-headers", description = "Print a table without its titles.")
    boolean noHeaders;

    @Option(names = "--show-labels", description = "Add a column with all labels.")
    boolean showLabels;

    @Option(
            names = {"-L", "--label-columns"},
            split = ",",
            paramLabel = "KEY",
            description = "Add a column for each of these labels.")
    List<String> labelColumns = List.of();

    @Option(
            names = {"-w", "--watch"},
            description = "Keep showing changes.")
    boolean watch;

    FederationView view = new FederationView();

    /**
     * What was listed.
     *
     * @param matches what each name stood for
     */
    record Listed<T>(List<T> items, List<ListedKind.Match<T>> matches) {
        /** Returns the application that the first name stood for. */
        Optional<AppKey> application() {
            return matches.stream().findFirst().map(ListedKind.Match::application);
        }
    }

    /** Reads the present state into the view, and returns a follower for later changes. */
    abstract ViewFeed follow();

    /** Whether {@code --sort-by} puts the largest number first. */
    abstract boolean sortsLargestFirst();

    final <T> Listed<T> list(ListedKind<T> kind, List<String> names) {
        if (kind.labels() == null && (selection.hasSelector() || showLabels || !labelColumns.isEmpty())) {
            throw RequestFailed.usage("A " + kind.noun()
                    + " has no labels. Clusters have, and so have applications with their components, pods and PVCs.");
        }
        if (connection.isServed()
                && (labelColumns.size() > MAX_LABEL_COLUMNS
                        || labelColumns.stream()
                                .anyMatch(key -> key.replaceFirst(".*/", "").length() > MAX_LABEL_NAME))) {
            throw RequestFailed.usage("In the gateway, -L takes up to " + MAX_LABEL_COLUMNS
                    + " labels with names of up to " + MAX_LABEL_NAME + " characters. --show-labels shows all.");
        }
        try (ViewFeed follower = follow()) {
            return show(kind, names, () -> follower.pollMore(POLL_TIME));
        }
    }

    /**
     * Prints the selected items of the view.
     *
     * @param poll reads further records into the view, for a watch
     */
    final <T> Listed<T> show(ListedKind<T> kind, List<String> names, Runnable poll) {
        ResourceListing<T> listing = kind.listing().withColumns(columnsOfLabels(kind));
        List<ListedKind.Match<T>> matches = names.stream()
                .map(name -> kind.match(view, name, selection.namespace()))
                .toList();
        Predicate<T> wanted = item -> kind.isSelected(view, item, selection)
                && (matches.isEmpty()
                        || matches.stream().anyMatch(match -> match.test().test(item)));
        Function<T, Object> document = this::document;
        List<T> items = order.sort(
                listing, listing.items().apply(view).stream().filter(wanted).toList(), document, sortsLargestFirst());
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            if (items.stream().noneMatch(matches.get(i).test()) && !isWithoutPods(kind, matches.get(i))) {
                missing.add(notFound(kind, names.get(i), matches.get(i).application()));
            }
        }
        ListingPrinter<T> printer = new ListingPrinter<>(console(), listing, output, document);
        if (!items.isEmpty() || missing.isEmpty() || watch) {
            print(kind, printer, items, matches.size() == 1 && matches.get(0).single());
        }
        if (watch) {
            printer.remember(items);
            // a watch may last for hours, and needs these no more
            items = List.of();
            while (!Thread.currentThread().isInterrupted()) {
                poll.run();
                printer.printChanges(
                        listing.items().apply(view).stream().filter(wanted).toList());
            }
        } else if (!missing.isEmpty()) {
            throw RequestFailed.notAccepted(missing);
        }
        return new Listed<>(items, matches);
    }

    /** Returns what JSON and YAML show of an item. A gateway gives nobody the values of Secrets. */
    private Object document(Object item) {
        Object document = GetCommand.document(view, item);
        return connection.isServed() && document instanceof ObjectNode application
                ? SecretValueMasker.masked(application)
                : document;
    }

    /** Whether pods were asked of an application that exists. It is no error that it has none, or that its agent lists none. */
    private boolean isWithoutPods(ListedKind<?> kind, ListedKind.Match<?> match) {
        return kind.noun().equals("pod")
                && match.application() != null
                && ApplicationLookup.isKnown(view, match.application());
    }

    private String notFound(ListedKind<?> kind, String name, @Nullable AppKey application) {
        return "There is no " + kind.noun() + (application == null || kind.isApplications() ? "" : " of application")
                + " \"" + DisplayFormatter.plain(name) + "\""
                + (selection.hasSelector() ? " with these labels." : ".")
                + Optional.ofNullable(application)
                        .filter(key -> !ApplicationLookup.isKnown(view, key))
                        .flatMap(key -> ApplicationLookup.elsewhere(view, key))
                        .map(hint -> " " + hint)
                        .orElse("");
    }

    private <T> void print(ListedKind<T> kind, ListingPrinter<T> printer, List<T> items, boolean single) {
        boolean isTable = output == Output.table || output == Output.wide;
        if (isTable && !noHeaders) {
            // rows that a watch appends must have the same columns, so its table is not fitted to the terminal
            printer.printTable(items, watch ? Integer.MAX_VALUE : console().width(), kind.component() == null ? 1 : 2);
        } else if (isTable || output == Output.name || watch) {
            printer.printEach(items);
        } else {
            printer.printDocument(items, single);
        }
        if (isTable && items.isEmpty()) {
            String scope = selection.describe();
            console().message("There are no " + kind.noun() + "s" + (scope.isEmpty() ? " yet" : scope) + ".");
        }
    }

    private <T> List<ResourceListing.Column<T>> columnsOfLabels(ListedKind<T> kind) {
        Function<T, Map<String, String>> labels =
                item -> Objects.requireNonNull(kind.labels()).apply(view, item);
        List<ResourceListing.Column<T>> columns = new ArrayList<>();
        labelColumns.forEach(key -> columns.add(column(
                key.replaceFirst(".*/", "").toUpperCase(Locale.ROOT),
                item -> labels.apply(item).getOrDefault(key, ""))));
        if (showLabels) {
            columns.add(column(
                    "LABELS",
                    item -> new TreeMap<>(labels.apply(item))
                            .entrySet().stream().map(Object::toString).collect(Collectors.joining(","))));
        }
        return columns;
    }

    private static <T> ResourceListing.Column<T> column(String title, Function<T, String> cell) {
        return new ResourceListing.Column<>(
                title, false, cell.andThen(text -> List.of(text.isEmpty() ? "-" : DisplayFormatter.plain(text))), null);
    }
}

package io.qonnect.cli.command.inspect;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.page.ResourceListing;
import io.qonnect.cli.render.Table;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Prints the items of a listing in one format, and then those that change.
 *
 * @param <T> type of the items
 */
final class ListingPrinter<T> {
    private final Console console;
    private final ResourceListing<T> listing;
    private final ListingCommand.Output output;
    private final Function<T, Object> document;
    /** A digest of the text with which each item was printed last, by name. The texts would take much of a gateway's memory. */
    private final Map<String, UUID> shown = new HashMap<>();

    /**
     * Creates a printer.
     *
     * @param document returns what JSON and YAML show of an item
     */
    ListingPrinter(
            Console console, ResourceListing<T> listing, ListingCommand.Output output, Function<T, Object> document) {
        this.console = console;
        this.listing = listing;
        this.output = output;
        this.document = document;
    }

    /** Prints the table with its titles. Columns beyond the width continue below, after the first {@code keys} columns. */
    void printTable(List<T> items, int width, int keys) {
        console.raw(console.colours().states(table(items).text(width, keys)));
    }

    /**
     * Prints one JSON or YAML document. As in kubectl, it is a list unless a single item was asked for by name. A list is printed
     * item by item, because the documents of thousands of applications do not fit a gateway's memory at once.
     */
    void printDocument(List<T> items, boolean single) {
        boolean json = output == ListingCommand.Output.json;
        if (items.isEmpty() || (single && items.size() == 1)) {
            Object value = items.isEmpty() ? Map.of("items", items) : document.apply(items.get(0));
            console.raw(json ? DisplayFormatter.json(value) : DisplayFormatter.yaml(value));
            return;
        }
        String separator = json ? "{\n  \"items\" : [ " : "items:\n";
        for (T item : items) {
            // as part of a list, the item gets its indentation and line breaks
            Map<String, List<Object>> list = Map.of("items", List.of(document.apply(item)));
            String text = json ? DisplayFormatter.json(list) : DisplayFormatter.yaml(list);
            console.out()
                    .print(separator
                            + (json
                                    ? text.substring(text.indexOf('[') + 1, text.lastIndexOf(']'))
                                            .strip()
                                    : text.substring(text.indexOf('\n') + 1)));
            separator = json ? ", " : "";
        }
        console.raw(json ? " ]\n}\n" : "");
    }

    /** Prints a row, a name or a document for each item. */
    void printEach(List<T> items) {
        switch (output) {
            case json -> items.forEach(item -> console.data(Json.text(document.apply(item))));
            case yaml -> items.forEach(item -> console.raw("---\n" + DisplayFormatter.yaml(document.apply(item))));
            case name -> items.forEach(item -> console.data(listing.name().apply(item)));
            case table, wide ->
                console.raw(console.colours().states(table(items).rowsOnly()));
        }
    }

    /** Notes how these items look now, so that {@link #printChanges} passes over them until they change. */
    void remember(List<T> items) {
        items.forEach(item -> shown.put(listing.name().apply(item), digest(item)));
    }

    /** Prints the items whose text has changed, and names those that are gone. */
    void printChanges(List<T> now) {
        List<T> changed = now.stream()
                .filter(item -> !digest(item).equals(shown.get(listing.name().apply(item))))
                .toList();
        remember(changed);
        printEach(changed);
        Set<String> present = now.stream().map(listing.name()).collect(Collectors.toSet());
        shown.keySet().stream()
                .filter(name -> !present.contains(name))
                .forEach(name -> console.message(name + " is gone."));
        shown.keySet().retainAll(present);
    }

    private UUID digest(T item) {
        return UUID.nameUUIDFromBytes(stableText(item).getBytes(StandardCharsets.UTF_8));
    }

    private String stableText(T whole) {
        T item = listing.stable().apply(whole);
        return switch (output) {
            case json, yaml -> Json.text(document.apply(item));
            case table, wide -> table(List.of(item)).rowsOnly();
            case name -> listing.name().apply(item);
        };
    }

    private Table table(List<T> items) {
        return listing.table(items, output == ListingCommand.Output.wide);
    }
}

package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.store.FederationView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes how one type of item is listed.
 *
 * @param <T> type of the items, as JSON shows them
 * @param items returns all items in order
 * @param name returns the unique name of an item: {@code kind/name}
 * @param columns columns of the table
 * @param reasons returns the current problem for each line of an item; {@code -} = no problem
 * @param stable removes the fields that change all the time; {@code --watch} prints an item again only when one of the
 *     other fields changes
 */
public record ResourceListing<T>(
        Function<FederationView, List<T>> items,
        Function<T, String> name,
        List<Column<T>> columns,
        Function<T, List<String>> reasons,
        UnaryOperator<T> stable) {
    public ResourceListing {
        columns = List.copyOf(columns);
    }

    static <T> ResourceListing<T> of(
            Function<FederationView, List<T>> items, Function<T, String> name, List<Column<T>> columns) {
        return new ResourceListing<>(items, name, columns, item -> List.of(), UnaryOperator.identity());
    }

    /** Returns this listing with another source of its items. */
    public ResourceListing<T> from(Function<FederationView, List<T>> source) {
        return new ResourceListing<>(source, name, columns, reasons, stable);
    }

    /**
     * A column of the table.
     *
     * @param <T> type of the items
     * @param title title in capitals
     * @param wide whether only the wide table has the column
     * @param cells returns the cells of an item: either one cell for each of the item's lines, or a single cell
     * @param amount returns the number by which items are sorted, or null if an item has none; null = they are sorted by the text of their cells
     */
    public record Column<T>(
            String title,
            boolean wide,
            Function<T, List<String>> cells,
            @Nullable Function<T, @Nullable Number> amount) {

        /** Returns this column for cells whose text does not show their order, such as 900 W and 1.2 kW. */
        Column<T> sortedBy(Function<T, @Nullable Number> number) {
            return new Column<>(title, wide, cells, number);
        }
    }

    /** Creates a column with one line per item. */
    static <T> Column<T> column(String title, Function<T, String> cell) {
        return new Column<>(title, false, item -> List.of(cell.apply(item)), null);
    }

    /** Creates a column of the wide table with one line per item. */
    static <T> Column<T> wide(String title, Function<T, String> cell) {
        return new Column<>(title, true, item -> List.of(cell.apply(item)), null);
    }

    /**
     * Returns a table of items. If any item has a problem, the narrow table gets an additional column {@code REASON}.
     */
    public Table table(List<T> selected, boolean wide) {
        boolean wrong = !wide
                && selected.stream()
                        .flatMap(item -> reasons.apply(item).stream())
                        .anyMatch(r -> !r.equals("-"));
        List<String> titles = new ArrayList<>(titles(wide));
        if (wrong) {
            titles.add("REASON");
        }
        Table table = new Table(titles);
        for (T item : selected) {
            List<List<String>> lines = lines(item, wide);
            for (int i = 0; i < lines.size(); i++) {
                List<String> cells = new ArrayList<>(lines.get(i));
                if (wrong) {
                    cells.add(reasons.apply(item).get(i));
                }
                table.row(cells);
            }
        }
        return table;
    }

    /** Returns the titles of the columns. */
    public List<String> titles(boolean wide) {
        return columns.stream()
                .filter(c -> wide || !c.wide())
                .map(Column::title)
                .toList();
    }

    /**
     * Returns the table rows of an item, each as a list of cells. An item can have several rows, such as a component
     * that runs in two clusters during a move.
     */
    public List<List<String>> lines(T item, boolean wide) {
        List<List<String>> cells = columns.stream()
                .filter(c -> wide || !c.wide())
                .map(c -> c.cells().apply(item))
                .toList();
        int lines = cells.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, lines)
                .mapToObj(i -> cells.stream()
                        .map(c -> c.size() == 1 ? c.get(0) : c.get(i))
                        .toList())
                .toList();
    }

    /** Returns this listing with further columns at the end. */
    public ResourceListing<T> withColumns(List<Column<T>> more) {
        return new ResourceListing<>(
                items, name, Stream.concat(columns.stream(), more.stream()).toList(), reasons, stable);
    }

    /** Returns this listing with only some of its items. */
    public ResourceListing<T> filtered(Predicate<T> wanted) {
        return new ResourceListing<>(
                view -> items.apply(view).stream().filter(wanted).toList(), name, columns, reasons, stable);
    }
}

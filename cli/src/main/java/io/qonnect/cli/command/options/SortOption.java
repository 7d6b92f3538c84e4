package io.qonnect.cli.command.options;

import io.qonnect.cli.page.ListingSorter;
import io.qonnect.cli.page.ResourceListing;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --sort-by}. */
public final class SortOption {
    @Option(
            names = "--sort-by",
            paramLabel = "COLUMN|JSONPATH",
            description =
                    "Sort by a column, such as price, or by a field of an item's JSON, such as .status.generation.")
    @Nullable
    String by;

    /** Returns the items in the wanted order; see {@link ListingSorter#sort}. */
    public <T> List<T> sort(
            ResourceListing<T> listing, List<T> items, Function<T, Object> document, boolean largestFirst) {
        return by == null ? items : new ListingSorter<>(listing, by).sort(items, document, largestFirst);
    }
}

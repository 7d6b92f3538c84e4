package io.qonnect.cli.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.cli.jsonpath.JsonPath;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the items of a listing for {@code --sort-by}, which names a column or a JSONPath into an item's JSON. Items
 * without a value come last, and equal items keep their order.
 *
 * @param <T> type of the items
 */
public final class ListingSorter<T> {
    private static final Pattern DIGITS_OR_OTHERS = Pattern.compile("[0-9]+|[^0-9]+");
    private static final Set<String> NAME = Set.of("name", "metadataname");
    /** The fields by which kubectl's users sort events. */
    private static final Set<String> TIME =
            Set.of("lasttimestamp", "firsttimestamp", "eventtime", "metadatacreationtimestamp");

    private final ResourceListing<T> listing;
    private final String text;
    private final Optional<ResourceListing.Column<T>> column;
    private final JsonPath path;

    public ListingSorter(ResourceListing<T> listing, String text) {
        if (text.startsWith("-")) {
            throw RequestFailed.usage("--sort-by has no reverse order. Leave out the minus.");
        }
        this.listing = listing;
        this.text = text;
        String title = TIME.contains(letters(text)) ? "time" : letters(text);
        this.column = listing.columns().stream()
                .filter(one -> letters(one.title()).equals(title))
                .findFirst();
        this.path = JsonPath.parseRelaxed(column.isPresent() ? "." : text);
    }

    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z%]", "");
    }

    /**
     * Returns the items in order. Fails if no item has the field.
     *
     * @param document returns what {@code -o json} prints for an item
     * @param largestFirst whether numbers fall, as in {@code kubectl top}
     */
    public List<T> sort(List<T> items, Function<T, Object> document, boolean largestFirst) {
        record Keyed<T>(T item, Optional<JsonNode> key) {}
        List<Keyed<T>> keyed = items.stream()
                .map(item -> new Keyed<>(item, key(item, document)))
                .toList();
        if (column.isEmpty()
                && !items.isEmpty()
                && keyed.stream().allMatch(one -> one.key().isEmpty())) {
            throw RequestFailed.usage("--sort-by is " + SafeText.quoted(text)
                    + ", which is no column, and no item has a value there. Give a JSONPath into an item of -o json, or one of "
                    + listing.titles(true).stream()
                            .map(title -> title.toLowerCase(Locale.ROOT).replace(' ', '-'))
                            .collect(Collectors.joining(", "))
                    + ".");
        }
        Comparator<JsonNode> numbers =
                Comparator.comparingDouble(key -> largestFirst ? -key.doubleValue() : key.doubleValue());
        Comparator<JsonNode> order = Comparator.comparing(JsonNode::isTextual)
                .thenComparing(numbers)
                .thenComparing(JsonNode::asText, ListingSorter::compareTexts);
        return keyed.stream()
                .sorted(Comparator.comparing((Keyed<T> one) -> one.key().isEmpty())
                        .thenComparing(one -> one.key().orElse(TextNode.valueOf("")), order))
                .map(Keyed::item)
                .toList();
    }

    private Optional<JsonNode> key(T item, Function<T, Object> document) {
        if (column.isPresent()) {
            Function<T, @Nullable Number> amount = column.get().amount();
            return amount != null
                    ? Optional.ofNullable(amount.apply(item)).map(number -> DoubleNode.valueOf(number.doubleValue()))
                    : column.get().cells().apply(item).stream()
                            .filter(cell -> !cell.equals("-"))
                            .findFirst()
                            .map(TextNode::valueOf);
        }
        if (NAME.contains(letters(text))) {
            return Optional.of(TextNode.valueOf(listing.name().apply(item).replaceFirst(".*/", "")));
        }
        return path.select(Json.mapper().valueToTree(document.apply(item))).stream()
                .filter(value -> value.isValueNode() && !value.isNull())
                .findFirst();
    }

    /** Compares texts with their numbers as numbers, so that {@code edge-9} comes before {@code edge-10}. */
    private static int compareTexts(String a, String b) {
        List<String> left =
                DIGITS_OR_OTHERS.matcher(a).results().map(MatchResult::group).toList();
        List<String> right =
                DIGITS_OR_OTHERS.matcher(b).results().map(MatchResult::group).toList();
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            int order = isNumber(left.get(i)) && isNumber(right.get(i))
                    ? new BigInteger(left.get(i)).compareTo(new BigInteger(right.get(i)))
                    : left.get(i).compareTo(right.get(i));
            if (order != 0) {
                return order;
            }
        }
        return left.size() - right.size();
    }

    private static boolean isNumber(String part) {
        return part.charAt(0) >= '0' && part.charAt(0) <= '9';
    }
}

package io.qonnect.cli.jsonpath;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.render.Table;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.reader.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of {@code -o custom-columns=TITLE:PATH,...}, with a row for each item of a list. */
public final class CustomColumns {
    private final List<String> titles = new ArrayList<>();
    private final List<JsonPath> paths = new ArrayList<>();

    /** Reads the columns, and throws a {@link RequestFailed} of the kind Usage if one has no title or no path. */
    public CustomColumns(String text) {
        for (String column : text.split(",", -1)) {
            String[] parts = column.split(":", 2);
            if (parts.length < 2 || parts[1].isBlank()) {
                throw RequestFailed.usage("The custom column " + SafeText.quoted(column)
                        + " is not TITLE:PATH, such as NAME:.metadata.name.");
            }
            titles.add(parts[0]);
            paths.add(JsonPath.parseRelaxed(parts[1]));
        }
    }

    /** Returns the table of a list, of an object with {@code items}, or of a single item. */
    public Table table(JsonNode document) {
        JsonNode list = document.has("items") ? document.path("items") : document;
        Table table = new Table(titles);
        (list.isArray() ? list.valueStream() : Stream.of(document))
                .forEach(item -> table.row(
                        paths.stream().map(path -> cell(path.select(item))).toList()));
        return table;
    }

    private static String cell(List<JsonNode> values) {
        return values.isEmpty()
                ? "<none>"
                : DisplayFormatter.plain(values.stream().map(JsonPath::text).collect(Collectors.joining(",")));
    }
}

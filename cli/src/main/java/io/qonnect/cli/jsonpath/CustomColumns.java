package io.qonnect.cli.jsonpath;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.render.Table;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.List;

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

    public Table table(JsonNode document) {
        return table(document, TextLimit.NONE);
    }

    /** Returns the table of a list, of an object with {@code items}, or of a single item. */
    public Table table(JsonNode document, TextLimit limit) {
        JsonNode list = document.has("items") ? document.path("items") : document;
        List<JsonNode> items = list.isArray() ? list.valueStream().toList() : List.of(document);
        Table table = new Table(titles);
        int[] widths = new int[titles.size()];
        long width = 0;
        for (JsonNode item : items) {
            List<String> row = new ArrayList<>();
            for (int i = 0; i < widths.length; i++) {
                List<JsonNode> values = paths.get(i).select(item);
                row.add(values.isEmpty() ? "<none>" : DisplayFormatter.plain(limit.join(values, ",")));
                // each row is padded to the widest cells
                int widest = Math.max(
                        widths[i], Math.max(titles.get(i).length(), row.get(i).length()) + 1);
                width += widest - widths[i];
                widths[i] = widest;
                limit.check(width * items.size());
            }
            table.row(row);
        }
        return table;
    }
}

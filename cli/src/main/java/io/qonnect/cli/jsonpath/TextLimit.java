package io.qonnect.cli.jsonpath;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import java.util.List;
import java.util.StringJoiner;

/**
 * The most text that a template may read or make. A gateway needs one, because a short template can ask for any amount.
 *
 * @param chars the number of characters
 */
public record TextLimit(long chars) {
    public static final TextLimit NONE = new TextLimit(Long.MAX_VALUE);

    /** Fails if a size is above the limit, or the command was cancelled. */
    public void check(long size) {
        if (size > chars) {
            throw RequestFailed.notAccepted(
                    "The input or output of the template has more than " + (chars >> 20)
                            + " MiB, which is too much for the gateway. Select less with -n or -l, or filter -o json on your machine.");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw RequestFailed.unknown("The command was ended before it was done.");
        }
    }

    /** Joins the texts of values. */
    String join(List<JsonNode> values, String separator) {
        StringJoiner text = new StringJoiner(separator);
        values.forEach(value -> check(text.add(JsonPath.text(value)).length()));
        return text.toString();
    }
}

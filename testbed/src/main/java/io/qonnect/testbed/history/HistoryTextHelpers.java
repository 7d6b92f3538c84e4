package io.qonnect.testbed.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.kb.record.Json;
import java.util.Locale;

/** Text helpers for the checks. */
final class HistoryTextHelpers {
    private HistoryTextHelpers() {}

    /** Parses JSON; returns a missing node when the text is not valid. */
    static JsonNode json(String text) {
        try {
            return Json.mapper().readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the plural resource name of a built-in kind. */
    static String plural(String kind) {
        String lower = kind.toLowerCase(Locale.ROOT);
        if (lower.endsWith("s")) {
            return lower + "es";
        }
        return lower.endsWith("cy") ? lower.substring(0, lower.length() - 1) + "ies" : lower + "s";
    }
}

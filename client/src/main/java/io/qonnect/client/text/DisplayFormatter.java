package io.qonnect.client.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.text.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** Formats values for people. */
public final class DisplayFormatter {
    private static final int MAX_NAMED = 5;

    private DisplayFormatter() {}

    /** Formats an application's name: {@code bookinfo} for {@code bookinfo/bookinfo}, else {@code ns/name}. */
    public static String app(AppKey key) {
        return key.namespace().equals(key.name()) ? key.name() : key.toString();
    }

    /** Formats a count with its noun, such as {@code 1 record} or {@code 2 records}. */
    public static String count(long count, String what) {
        return count(count, what, what + "s");
    }

    /** Formats a count of a noun with an irregular plural. */
    public static String count(long count, String one, String several) {
        return count + " " + (count == 1 ? one : several);
    }

    /** Formats a duration, such as {@code 350 ms}, {@code 2.4 s}, {@code 3 min}, {@code 5 h} or {@code 2 d}. */
    public static String span(Duration duration) {
        long millis = Math.max(0, duration.toMillis());
        if (millis < 1000) {
            return millis + " ms";
        }
        if (millis < 120_000) {
            return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
        }
        long minutes = millis / 60_000;
        if (minutes < 120) {
            return minutes + " min";
        }
        return minutes < 48 * 60 ? minutes / 60 + " h" : minutes / (24 * 60) + " d";
    }

    /** Escapes control characters, so that text from other sources cannot control the terminal. */
    public static String plain(String text) {
        StringBuilder safe = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (Character.isISOControl(c)) {
                safe.append(String.format(Locale.ROOT, "\\u%04x", c));
            } else {
                safe.appendCodePoint(c);
            }
        });
        return safe.toString();
    }

    /** Returns a message from another source as a clause: {@link #plain}, and without its full stop. */
    public static String clause(String message) {
        return Phrases.clause(plain(message));
    }

    /** Returns indented JSON with a final line break. */
    public static String json(Object value) {
        JsonNode tree = Json.mapper().valueToTree(value);
        return tree.toPrettyString() + "\n";
    }

    /** Returns YAML in block style, which parses to the same value. */
    public static String yaml(Object value) {
        Object plain = Json.mapper().convertValue(value, Object.class);
        DumpSettings settings = DumpSettings.builder()
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setWidth(120)
                .build();
        return new Dump(settings, new QuotingYamlRepresenter(settings)).dumpToString(plain);
    }

    /** Returns a message so that it names its subject once: as it is if it begins with the subject, else after a colon. */
    public static String about(String subject, String message) {
        return message.startsWith(subject + " ") ? message : subject + ": " + message;
    }

    /** Formats the first of many names, such as {@code a, b, c, d, e and 4 more}. */
    public static String firstNames(List<String> names) {
        return Phrases.firstOf(names, MAX_NAMED);
    }
}

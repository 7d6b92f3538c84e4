package io.qonnect.cli.command.options;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.DurationParser;
import java.time.Duration;

/** Parses names and durations. */
public final class ArgumentParser {
    private ArgumentParser() {}

    /**
     * Parses {@code app}, {@code ns/app}, or {@code application/ns/app} as {@code -o name} prints it. A text with two
     * parts is always a namespace and a name, even if the namespace is called {@code application}.
     */
    public static AppKey app(String text) {
        try {
            return AppKey.parse(text.replaceFirst("^application/(?=[^/]+/)", ""));
        } catch (IllegalArgumentException e) {
            throw RequestFailed.usage("APP " + e.getMessage() + ".");
        }
    }

    /** Parses a duration such as {@code 30s}. */
    public static Duration parseDuration(String option, String text) {
        var parsed = DurationParser.parse(text);
        return parsed.value().orElseThrow(() -> RequestFailed.usage(option + " " + parsed.problem() + "."));
    }
}

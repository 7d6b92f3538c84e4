package io.qonnect.agent.camel;

import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.kb.report.ComponentReport;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Extracts from a pod's log why Camel has exited. Camel K's status does not give the cause, and the log ends with a
 * stack trace.
 */
final class CamelCrashLogParser {
    private static final String CAUSE = "Caused by: ";
    private static final Pattern COLOURS = Pattern.compile("\u001B\\[[0-9;]*m");

    /** Matches the source location that Camel logs when it cannot parse a route. */
    private static final Pattern PLACE_IN_SOURCE = Pattern.compile(" in file:/etc/camel/sources/\\S+, line \\d+");

    private static final int MAX_LENGTH = 300;

    private CamelCrashLogParser() {}

    /** Returns the innermost cause of the last exception, with the lines that point into the route. */
    static Optional<HealthIssue> cause(String log) {
        int start = log.lastIndexOf(CAUSE);
        if (start < 0) {
            return Optional.empty();
        }
        String cause = COLOURS.matcher(log.substring(start + CAUSE.length()))
                .replaceAll("")
                .lines()
                .takeWhile(line -> !line.isBlank()
                        && !line.startsWith("\t")
                        && !line.strip().equals("^"))
                .map(String::strip)
                .collect(Collectors.joining(" "));
        boolean invalid = PLACE_IN_SOURCE.matcher(cause).find();
        return Optional.of(new HealthIssue(
                invalid ? ComponentReport.INVALID_SOURCE : "CrashLoopBackOff",
                "Camel says: " + cause.substring(0, Math.min(cause.length(), MAX_LENGTH)),
                invalid,
                false));
    }
}

package io.qonnect.cli.render;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Colours states and errors on terminals.
 *
 * @param on whether colours are used
 */
public record Colours(boolean on) {
    private static final String RED = "\u001b[31m";
    private static final String YELLOW = "\u001b[33m";
    private static final String PLAIN = "\u001b[0m";

    /**
     * Matches the states that need attention. Names of applications and clusters are in lower case, so they never
     * match.
     */
    private static final Pattern BAD = Pattern.compile(
            "\\b(Pending|NotAvailable|Stalled|Disconnected|FailingOver|Stranded|Failed|NotReady|Silent|Unregistered|Revoked|Warning)\\b");

    private static final Pattern BUSY = Pattern.compile(
            "\\b(Accepted|Placing|Moving|Preparing|DataMoving|Sending|Receiving|Releasing|Discarding|Draining|Retiring|Retired|Deleting|Cordoned)\\b");

    /** Uses colours on a terminal that supports them, unless NO_COLOR is set to a non-empty value. */
    public static Colours of(boolean terminal, Map<String, String> environment) {
        boolean wanted = environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Colours(terminal && wanted && !"dumb".equals(environment.get("TERM")));
    }

    /** Colours the states in a text. */
    public String states(String text) {
        return on
                ? BUSY.matcher(BAD.matcher(text).replaceAll(RED + "$1" + PLAIN)).replaceAll(YELLOW + "$1" + PLAIN)
                : text;
    }

    /** Colours an error message. */
    public String fault(String sentence) {
        return on ? RED + sentence + PLAIN : sentence;
    }
}

package io.qonnect.kb.event;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The beginning of the message of an event about a roll-out. Leads of every release name the generation only there, so
 * its form is part of the contract.
 */
public final class RolloutEventMessage {
    private static final Pattern HEAD = Pattern.compile("generation (\\d{1,18}) of ");

    private RolloutEventMessage() {}

    /** Returns words such as {@code generation 7 of till}. */
    public static String head(long generation, List<String> components) {
        return "generation " + generation + " of " + String.join(", ", components);
    }

    /** Returns the generation that a message with this beginning names. */
    public static Optional<Long> generationIn(String message) {
        Matcher head = HEAD.matcher(message);
        return head.lookingAt() ? Optional.of(Long.parseLong(head.group(1))) : Optional.empty();
    }
}

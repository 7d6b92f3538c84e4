package io.qonnect.kb.report;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The message with which an agent reports a kind that its cluster does not serve. Agents of every release name the kind
 * only in this message, so its form is part of the contract.
 */
public final class MissingKindMessage {
    /** The reason code of a {@link ComponentReport} with this message. */
    public static final String REASON = "KindNotServed";

    private static final String START = "the cluster does not serve ";
    private static final Pattern KIND = Pattern.compile(START + "(\\w+ of (?:[a-z0-9.-]+/)?\\w+)");

    private MissingKindMessage() {}

    /** Returns the message for a kind in the form of {@link Heartbeat#missingKinds}. */
    public static String of(String kind) {
        return START + kind;
    }

    /** Returns the kind that a text with this message names. */
    public static Optional<String> kindIn(String text) {
        return KIND.matcher(text).results().map(match -> match.group(1)).findFirst();
    }
}

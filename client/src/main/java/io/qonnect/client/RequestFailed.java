package io.qonnect.client;

import java.util.List;

/**
 * Thrown when a command or API request fails. The message is written for the user, and {@link Kind} says whether
 * anything may have been changed.
 */
public final class RequestFailed extends RuntimeException {
    /**
     * The kind of a failure, which shows whether the federation may have changed. Refused = invalid input; Usage =
     * wrong arguments; NotAccepted = nothing was changed; Unknown = the change may have been made.
     */
    public enum Kind {
        Refused,
        Usage,
        NotAccepted,
        Unknown
    }

    private final Kind kind;
    private final transient List<String> sentences;

    private RequestFailed(Kind kind, List<String> sentences) {
        super(String.join(" ", sentences), null, false, false);
        this.kind = kind;
        this.sentences = List.copyOf(sentences);
    }

    /** Creates the failure for invalid input. */
    public static RequestFailed refused(List<String> problems) {
        return new RequestFailed(Kind.Refused, problems);
    }

    public static RequestFailed refused(String problem) {
        return refused(List.of(problem));
    }

    /** Creates the failure for wrong arguments. */
    public static RequestFailed usage(String sentence) {
        return new RequestFailed(Kind.Usage, List.of(sentence));
    }

    /** Creates the failure for a request that is known to have changed nothing. */
    public static RequestFailed notAccepted(String sentence) {
        return new RequestFailed(Kind.NotAccepted, List.of(sentence));
    }

    /** Creates the failure for a request that is known to have changed nothing, with a message of several sentences. */
    public static RequestFailed notAccepted(List<String> sentences) {
        return new RequestFailed(Kind.NotAccepted, sentences);
    }

    /** Creates the failure for a request whose outcome is not known: the change may have been made. */
    public static RequestFailed unknown(String sentence) {
        return new RequestFailed(Kind.Unknown, List.of(sentence));
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the message, one sentence per line. */
    public List<String> sentences() {
        return sentences;
    }
}

package io.qonnect.client;

import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a command or API request fails. The message is written for the user, and {@link Kind} says whether
 * anything may have been changed.
 */
public final class RequestFailed extends RuntimeException {
    /**
     * The kind of a failure, which shows whether the federation may have changed. Refused = invalid input; Usage =
     * wrong arguments; NotAccepted = nothing was changed; NotFound = what the request names does not exist; Unknown = the change may have been made.
     */
    public enum Kind {
        Refused,
        Usage,
        NotAccepted,
        NotFound,
        Unknown
    }

    private final Kind kind;
    private final @Nullable String reason;
    private final transient List<String> sentences;
    private final transient List<Problem> problems;

    private RequestFailed(Kind kind, List<String> sentences, @Nullable String reason, List<Problem> problems) {
        super(String.join(" ", sentences), null, false, false);
        this.kind = kind;
        this.reason = reason;
        this.problems = List.copyOf(problems);
        this.sentences = List.copyOf(sentences);
    }

    /** Creates the failure for invalid input. */
    public static RequestFailed refused(List<String> problems) {
        return new RequestFailed(Kind.Refused, problems, null, List.of());
    }

    public static RequestFailed refused(String problem) {
        return refused(List.of(problem));
    }

    /** Creates the failure for wrong arguments. */
    public static RequestFailed usage(String sentence) {
        return new RequestFailed(Kind.Usage, List.of(sentence), null, List.of());
    }

    /** Creates the failure for a request that is known to have changed nothing. */
    public static RequestFailed notAccepted(String sentence) {
        return new RequestFailed(Kind.NotAccepted, List.of(sentence), null, List.of());
    }

    /** Creates the failure for a request that is known to have changed nothing, with a message of several sentences. */
    public static RequestFailed notAccepted(List<String> sentences) {
        return new RequestFailed(Kind.NotAccepted, sentences, null, List.of());
    }

    /** Creates the failure for a request whose outcome is not known: the change may have been made. */
    public static RequestFailed unknown(String sentence) {
        return new RequestFailed(Kind.Unknown, List.of(sentence), null, List.of());
    }

    public static RequestFailed notFound(String sentence) {
        return new RequestFailed(Kind.NotFound, List.of(sentence), null, List.of());
    }

    /** Returns this failure with the problems that its sentences describe, for callers that want codes and positions. */
    public RequestFailed causedBy(List<Problem> causes) {
        return new RequestFailed(kind, sentences, reason, causes);
    }

    public List<Problem> problems() {
        return problems;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the message, one sentence per line. */
    public List<String> sentences() {
        return sentences;
    }

    /** Returns this failure with its bare cause, for a caller that names the place and the remedy itself. */
    public RequestFailed because(String cause) {
        return new RequestFailed(kind, sentences, cause, problems);
    }

    /** Returns the bare cause, or else the whole message, without a full stop. */
    public String reason() {
        return reason == null ? Phrases.clause(String.join(" ", sentences)) : reason;
    }
}

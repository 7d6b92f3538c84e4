package io.qonnect.gateway.api;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request that cannot be answered as asked. It becomes a problem reply as RFC 9457 describes it. */
public final class ApiError extends RuntimeException {
    private static final String MEDIA_TYPE = "application/problem+json";
    private static final Map<Integer, String> TITLES = Map.ofEntries(
            Map.entry(400, "Bad Request"),
            Map.entry(401, "Unauthorized"),
            Map.entry(403, "Forbidden"),
            Map.entry(404, "Not Found"),
            Map.entry(405, "Method Not Allowed"),
            Map.entry(408, "Request Timeout"),
            Map.entry(409, "Conflict"),
            Map.entry(410, "Gone"),
            Map.entry(412, "Precondition Failed"),
            Map.entry(413, "Content Too Large"),
            Map.entry(421, "Misdirected Request"),
            Map.entry(422, "Unprocessable Content"),
            Map.entry(429, "Too Many Requests"),
            Map.entry(500, "Internal Server Error"),
            Map.entry(503, "Service Unavailable"),
            Map.entry(504, "Gateway Timeout"));

    private final int status;
    private final transient List<InputFinding> findings;

    /**
     * A reason for which the input is refused.
     *
     * @param code as the manual lists it under "Rejected input"; null = the reason has none
     * @param path the field; null = the whole input
     * @param line from 1; null = not known
     * @param column from 1; null = not known
     */
    public record InputFinding(
            @Nullable String code,
            @Nullable String path,
            @Nullable Integer line,
            @Nullable Integer column,
            String message) {}

    /** A refusal or failure, as RFC 9457 describes it. */
    record ProblemDetails(String type, String title, int status, String detail, List<InputFinding> findings) {}

    private ApiError(int status, String detail, List<InputFinding> findings) {
        super(detail, null, false, false);
        this.status = status;
        this.findings = findings;
    }

    /**
     * Creates an error with an HTTP status.
     *
     * @param detail what happened, and what to do
     */
    public ApiError(int status, String detail) {
        this(status, detail, List.of());
    }

    static ApiError refused(List<Problem> problems) {
        return invalid(problems.stream()
                .map(problem -> new InputFinding(
                        problem.code(),
                        problem.path().isEmpty() ? null : problem.path(),
                        problem.line() > 0 ? problem.line() : null,
                        problem.line() > 0 ? problem.column() : null,
                        problem.sentence()))
                .toList());
    }

    static ApiError refused(@Nullable String code, List<String> sentences) {
        return invalid(sentences.stream()
                .map(sentence -> new InputFinding(code, null, null, null, sentence))
                .toList());
    }

    private static ApiError invalid(List<InputFinding> findings) {
        String detail = findings.size() == 1
                ? findings.get(0).message()
                : "The input has " + findings.size() + " problems. Nothing was changed.";
        boolean conflict = findings.stream().anyMatch(finding -> ErrorCodes.GENERATION_CONFLICT.equals(finding.code()));
        return new ApiError(conflict ? 412 : 422, detail, findings);
    }

    /** Converts a failure of the client library, which is caused by the input or by the state of the federation. */
    static ApiError of(RequestFailed failed) {
        if (!failed.problems().isEmpty()) {
            return refused(failed.problems());
        }
        return switch (failed.kind()) {
            case NotFound -> new ApiError(404, String.join(" ", failed.sentences()));
            case Refused, Usage -> refused(null, failed.sentences());
            case NotAccepted, Unknown -> new ApiError(409, String.join(" ", failed.sentences()));
        };
    }

    public int status() {
        return status;
    }

    public ApiReply reply() {
        ProblemDetails details = new ProblemDetails(
                "about:blank", TITLES.getOrDefault(status, "Error"), status, String.valueOf(getMessage()), findings);
        Map<String, String> headers = switch (status) {
            case 401 -> Map.of("WWW-Authenticate", "Bearer");
            case 429, 503 -> Map.of("Retry-After", "1");
            default -> Map.of();
        };
        return new ApiReply(status, MEDIA_TYPE, Json.text(details), headers);
    }
}

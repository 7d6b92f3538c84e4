package io.qonnect.agent.kubernetes.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** Converts the API server's error responses, and requests without an answer, to an {@link ApiFailure}. */
public final class ApiFailureMapper {
    private static final int MAX_MESSAGE_LENGTH = 300;
    private static final int GONE = 410;

    /** Reasons with which the server reports that a resource version is not available. */
    private static final String EXPIRED = "Expired";

    private static final String TOO_LARGE = "ResourceVersionTooLarge";

    /** Codes in the causes of an error response that are more specific than the response's own reason. */
    private static final Set<String> CAUSES = Set.of(ApiFailure.OTHERS_FIELDS, TOO_LARGE);

    /** Upper limit for {@code Retry-After}. */
    private static final long MAX_RETRY_AFTER_SECONDS = 60;

    /**
     * Matches the end of the server's message about a field that is immutable, or that can be changed only together
     * with other fields.
     */
    private static final Pattern IMMUTABLE_FIELD =
            Pattern.compile("(field is immutable|can only be modified in tandem with \\S+)$");

    private ApiFailureMapper() {}

    public static ApiFailure unanswered(IOException why) {
        return new ApiFailure(ApiFailure.NO_ANSWER, "NoAnswer", "the API server did not answer: " + why.getMessage());
    }

    public static ApiFailure refused(Response response, byte[] body) {
        return refused(response, body, SecretValueRedactor.of(List.of()));
    }

    /**
     * Converts an error response to a failure, and hides secret values in its message.
     *
     * @param sent values of the request, which a webhook or an admission policy may have quoted in the answer
     */
    static ApiFailure refused(Response response, byte[] body, SecretValueRedactor sent) {
        int code = response.code();
        long waitMillis = waitMillis(response.header("Retry-After"));
        try {
            JsonNode status = Json.mapper().readTree(body);
            if (status instanceof ObjectNode fields && fields.has("message")) {
                fields.put("message", sent.redact(fields.get("message").asText()));
            }
            return failure(code, status, waitMillis);
        } catch (IOException notJson) {
            return code == 404
                    ? failure(
                            code,
                            ApiFailure.NOT_SERVED,
                            "the cluster does not serve "
                                    + response.request().url().encodedPath(),
                            waitMillis)
                    : failure(code, "Refused", "status " + code + " with an answer that is not JSON", waitMillis);
        }
    }

    /** Converts an error that the server sent within a watch instead of as a response status. */
    public static ApiFailure fromWatchError(JsonNode status) {
        long seconds = status.at("/details/retryAfterSeconds").asLong();
        return failure(status.path("code").asInt(GONE), status, waitMillis(Long.toString(seconds)));
    }

    private static ApiFailure failure(int code, JsonNode status, long waitMillis) {
        String message = RbacRefusalExplainer.explained(status.path("message").asText("status " + code));
        String reason = status.path("reason").asText("Refused");
        String cause = status.at("/details/causes/0/reason").asText();
        reason = CAUSES.contains(cause) ? cause : reason;
        reason = isImmutable(status.at("/details/causes")) ? ApiFailure.IMMUTABLE : reason;
        // servers before 1.18 send no cause
        reason = message.startsWith("Too large resource version") ? TOO_LARGE : reason;
        return failure(code, reason, message, waitMillis);
    }

    private static ApiFailure failure(int code, String reason, String message, long waitMillis) {
        String cut = message.length() > MAX_MESSAGE_LENGTH ? message.substring(0, MAX_MESSAGE_LENGTH) + "..." : message;
        return new ApiFailure(code, code == GONE ? EXPIRED : reason, cut, waitMillis);
    }

    /**
     * Returns whether the server cannot continue from a resource version, because it has discarded the version or never
     * reached it.
     */
    public static boolean lacksVersion(ApiFailure failure) {
        return failure.reason().equals(EXPIRED) || failure.reason().equals(TOO_LARGE);
    }

    private static boolean isImmutable(JsonNode causes) {
        boolean all = !causes.isEmpty();
        for (JsonNode cause : causes) {
            all &= IMMUTABLE_FIELD.matcher(cause.path("message").asText()).find();
        }
        return all;
    }

    /** Parses {@code Retry-After}. API servers send a number of seconds; anything else is ignored. */
    private static long waitMillis(@Nullable String seconds) {
        try {
            return seconds == null
                    ? 0
                    : Math.max(0, Math.min(MAX_RETRY_AFTER_SECONDS, Long.parseLong(seconds)) * 1_000);
        } catch (NumberFormatException date) {
            return 0;
        }
    }
}

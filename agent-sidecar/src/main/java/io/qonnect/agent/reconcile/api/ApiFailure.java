package io.qonnect.agent.reconcile.api;

import io.qonnect.kb.report.MissingKindMessage;

/** Thrown when the member cluster's API server refused a request or did not answer it. */
public final class ApiFailure extends Exception {
    /** Reason: an object is being deleted and still exists. */
    public static final String TERMINATING = "Terminating";

    /**
     * Start of the server's message about a field that the kind does not have. The status is then 500, though the
     * object is invalid.
     */
    private static final String UNKNOWN_FIELD_MESSAGE = "failed to create typed patch object";

    /** Status of a request that was not answered. */
    public static final int NO_ANSWER = 0;

    /** Reason: the cluster does not serve the kind, or not in this version. */
    public static final String NOT_SERVED = MissingKindMessage.REASON;

    /** Reason: the object is valid, but changes an immutable field. */
    public static final String IMMUTABLE = "FieldImmutable";

    private static final String AGENT_FAULT = "AgentFault";

    /**
     * Reason that the server gives for each field that belongs to another field manager, when an apply was not forced.
     */
    public static final String OTHERS_FIELDS = "FieldManagerConflict";

    private final int status;
    private final String reason;
    private final long waitMillis;

    /**
     * Creates a failure without a retry delay.
     *
     * @param status HTTP status; {@link #NO_ANSWER} = no answer
     * @param reason CamelCase code from the server
     * @param message one sentence
     */
    public ApiFailure(int status, String reason, String message) {
        this(status, reason, message, 0);
    }

    /**
     * Creates a failure with a retry delay.
     *
     * @param waitMillis delay that the server asked for, in milliseconds; 0 = none
     */
    public ApiFailure(int status, String reason, String message, long waitMillis) {
        super(message);
        this.waitMillis = waitMillis;
        this.status = status;
        this.reason = reason;
    }

    /**
     * Converts any exception to an {@code ApiFailure}. An exception caused by a bug in the agent is treated like a
     * refusal by the server, since an immediate retry would fail in the same way.
     */
    public static ApiFailure of(Exception exception) {
        if (exception instanceof ApiFailure failure) {
            return failure;
        }
        ApiFailure fault = new ApiFailure(
                400,
                AGENT_FAULT,
                "the agent failed at it, see its log: " + exception.getClass().getSimpleName() + ": "
                        + exception.getMessage());
        fault.initCause(exception);
        return fault;
    }

    /** Returns the failure for an object that has to be created but is still being deleted. */
    public static ApiFailure stillTerminating(String what) {
        return new ApiFailure(409, TERMINATING, terminatingMessage(what));
    }

    public static String terminatingMessage(String what) {
        return what + " is still being deleted";
    }

    /** Returns the same failure with an addition to its message. */
    public ApiFailure withMessageSuffix(String more) {
        return new ApiFailure(status, reason, getMessage() + more, waitMillis);
    }

    /** Returns whether a dry run failed because a webhook of the server does not support dry runs. */
    public boolean isDryRunUnsupported() {
        return status == 400 && String.valueOf(getMessage()).contains("does not support dry run");
    }

    public boolean isOverQuota() {
        return status == 403 && String.valueOf(getMessage()).contains("exceeded quota");
    }

    public String reason() {
        return hasUnknownField() ? "Invalid" : reason;
    }

    /** Returns the delay that the server asked for, in milliseconds; 0 = none. */
    public long waitMillis() {
        return waitMillis;
    }

    /** Returns whether the object was changed since it was read, or was created in the meantime. */
    public boolean isConflict() {
        return status == 409;
    }

    /** Returns whether the server answered this agent. Rejected credentials do not count as an answer. */
    public boolean isServerResponse() {
        return status != NO_ANSWER && status != 401;
    }

    /**
     * Returns whether an apply without force failed because others own fields of the object. The message names the
     * owners and the fields.
     */
    public boolean isFieldManagerConflict() {
        return status == 409 && reason.equals(OTHERS_FIELDS);
    }

    /** Returns whether the agent lacks the right for the request. */
    public boolean isForbidden() {
        return status == 403 && !isTerminating();
    }

    /**
     * Returns whether the authorizer refused the request. Quotas and webhooks use the same status code, but different
     * messages.
     */
    public boolean lacksPermission() {
        String message = String.valueOf(getMessage());
        return isForbidden() && message.contains(" cannot ") && message.contains(" resource ");
    }

    /** Returns whether somebody has to grant the agent rights or give it valid credentials. */
    public boolean isDenied() {
        return status == 401 || isForbidden();
    }

    /** Returns whether the object is invalid, or changes an immutable field. */
    public boolean isInvalid() {
        return status == 422 && !isNotServed();
    }

    /**
     * Returns whether the object is valid but changes an immutable field, so that the live object has to be replaced.
     */
    public boolean isImmutable() {
        return reason.equals(IMMUTABLE);
    }

    /** Returns whether the object does not exist. */
    public boolean isNotFound() {
        return status == 404;
    }

    /** Returns whether the kind is not served in this version. */
    public boolean isNotServed() {
        return reason.equals(NOT_SERVED);
    }

    /** Returns whether the same request may succeed later without anybody changing it. */
    public boolean isRetriable() {
        return status == NO_ANSWER
                || status == 409
                || status == 429
                || (status >= 500 && !hasUnknownField())
                || isTerminating();
    }

    /**
     * Returns whether the server itself failed. That may last for hours, for example while a webhook does not answer.
     */
    public boolean isServerError() {
        return status >= 500 && waitMillis == 0;
    }

    private boolean hasUnknownField() {
        return String.valueOf(getMessage()).startsWith(UNKNOWN_FIELD_MESSAGE);
    }

    /** Returns whether the request only has to wait for a deletion, which usually takes seconds. */
    public boolean isWaitingForDeletion() {
        return reason.equals(TERMINATING) || isTerminating();
    }

    /** Returns whether the namespace is being deleted or has just been deleted. */
    private boolean isTerminating() {
        String text = String.valueOf(getMessage());
        boolean namespaceTerminating = (status == 403 || status == 404) && text.contains("being terminated");
        boolean namespaceGone = status == 404 && text.contains("namespaces \"");
        return namespaceTerminating || namespaceGone;
    }
}

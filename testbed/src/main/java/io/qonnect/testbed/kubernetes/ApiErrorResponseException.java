package io.qonnect.testbed.kubernetes;

import io.qonnect.testbed.TestbedException;

/** An API server answered with an error. {@link #status()} returns its HTTP status. */
public final class ApiErrorResponseException extends TestbedException {
    private final int status;

    ApiErrorResponseException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}

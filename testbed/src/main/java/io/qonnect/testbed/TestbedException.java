package io.qonnect.testbed;

/** Thrown when a server, process or tool of the testbed is unavailable or fails. The message is shown to the user. */
public class TestbedException extends RuntimeException {
    public TestbedException(String message) {
        super(message);
    }

    public TestbedException(String message, Throwable cause) {
        super(message, cause);
    }
}

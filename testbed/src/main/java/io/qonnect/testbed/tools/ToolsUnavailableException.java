package io.qonnect.testbed.tools;

import io.qonnect.testbed.TestbedException;

/** Thrown when a program is not installed and cannot be built. The message says in one sentence what to do. */
public final class ToolsUnavailableException extends TestbedException {
    public ToolsUnavailableException(String message) {
        super(message);
    }

    public ToolsUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}

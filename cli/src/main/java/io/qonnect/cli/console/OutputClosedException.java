package io.qonnect.cli.console;

/**
 * Thrown when the reader of standard output is gone, as with {@code | head}. The command then ends without a message.
 */
public final class OutputClosedException extends RuntimeException {

    OutputClosedException() {
        super("standard output was closed", null, false, false);
    }
}

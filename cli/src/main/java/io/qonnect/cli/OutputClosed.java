package io.qonnect.cli;

/** The reader of standard output is gone, as with {@code | head}. The command ends without a message. */
final class OutputClosed extends RuntimeException {

    OutputClosed() {
        super("standard output was closed", null, false, false);
    }
}

package io.qonnect.cli.console;

import io.qonnect.client.RequestFailed;

/** Exit codes. The help of the program lists them. */
public final class ExitCode {
    public static final int OK = 0;
    /**
     * The input is invalid, and every problem was printed. Also used when a check such as {@code doctor} found a fault.
     */
    public static final int REFUSED = 1;
    /** The command line is wrong. */
    public static final int USAGE = 2;
    /** The request failed, and is known to have changed nothing. */
    public static final int NOT_ACCEPTED = 3;
    /**
     * The outcome is unknown: the change was accepted and is not finished yet, or the change may have been accepted.
     */
    public static final int UNKNOWN = 4;
    /** An internal error, which is a bug in QONNECT. */
    public static final int INTERNAL = 5;
    /**
     * Standard output was closed by its reader. Shells report the same code for a program that SIGPIPE ended: 128 + 13.
     */
    public static final int UNREAD = 141;

    private ExitCode() {}

    public static int of(RequestFailed failure) {
        return switch (failure.kind()) {
            case Refused -> REFUSED;
            case Usage -> USAGE;
            case NotAccepted, NotFound -> NOT_ACCEPTED;
            case Unknown -> UNKNOWN;
        };
    }
}

package io.qonnect.kb.record;

import org.jspecify.annotations.Nullable;

/** Thrown when bytes are not a record of the expected type. The message is suitable for a dead letter. */
public final class UnreadableRecordException extends Exception {
    public UnreadableRecordException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

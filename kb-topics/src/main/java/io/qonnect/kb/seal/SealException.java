package io.qonnect.kb.seal;

/**
 * A key or a sealed text that cannot be used. The message completes a sentence about that key or text, as in "is
 * damaged", and quotes nothing of it. No cause is attached, because the messages of parsers quote their input.
 */
public final class SealException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The reasons for which a key or a sealed text is refused. */
    public enum Reason {
        Malformed,
        TooLarge,
        /** The text is sealed for a key that the reader does not have. */
        UnknownKey,
        /** The text is sealed for another Secret, cluster or purpose. */
        WrongPlace,
        /** The text was changed after it had been sealed. */
        Damaged
    }

    private final Reason reason;

    public SealException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}

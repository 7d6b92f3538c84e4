package io.qonnect.streams.intake;

/**
 * What the operator has said about sealing.
 *
 * @param mode QONNECT_SEALING
 * @param refusesClear QONNECT_REFUSE_CLEAR_SECRETS, which counts only in the mode {@code On}
 */
public record SealingSettings(Mode mode, boolean refusesClear) {
    public static final SealingSettings OFF = new SealingSettings(Mode.Off, false);

    /** The values of QONNECT_SEALING. */
    public enum Mode {
        /** Does not turn sealing on. A federation that seals goes on doing so, so that a forgotten setting exposes nothing. */
        Off,
        On,
        /** Stores all values in clear again. */
        Undo
    }

    public SealingSettings {
        refusesClear = refusesClear && mode == Mode.On;
    }
}

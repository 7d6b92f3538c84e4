package io.qonnect.planner.leadership;

/**
 * The reason why a term ended.
 *
 * @param reason stable code
 * @param detail one sentence
 */
public record TermEnd(Reason reason, String detail) {
    /** Reasons why a replica stops being the leader. */
    public enum Reason {
        /** The epoch is not above the highest one in the log, or the log belongs to another installation. */
        EpochFloor,
        /** The log contains records that only a newer version understands. */
        NewerLog,
        /** The log contains a higher epoch. */
        HigherEpoch,
        /** Another leadership term announced the same epoch in the decision log first. */
        ForeignBarrier,
        /** This leader read back one of its own records and found that readers ignore it, for example after a gap. */
        NotEffective,
        /** An append failed, or its outcome is unknown. */
        AppendFailed,
        /** The partition leader of the log did not answer. */
        LogSilent,
        /** The log ends before the last record that was read from it. */
        LogBehind,
        /** The lease expired or was taken over. */
        LeaseLost
    }
}

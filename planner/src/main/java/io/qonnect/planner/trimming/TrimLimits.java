package io.qonnect.planner.trimming;

/**
 * Size limits above which {@code decisions} is trimmed. A log below the limits keeps its history. The limits grow with
 * the number of applications, because each trim must append the applications' current decisions again.
 *
 * @param records number of records; at least 1
 * @param bytes uncompressed size of the decisions in bytes; at least 1. The size matters because every starting
 *     replica, and every command that shows history, reads and decodes all decisions
 * @param perApplication allowance for each application that has a decision: this many records, and this many times the
 *     size of the application's newest record; at least 4
 * @param adaptive whether {@code records} and {@code bytes} shrink while most of the log is about deleted applications
 */
public record TrimLimits(long records, long bytes, int perApplication, boolean adaptive) {
    /** Minimum number of deleted applications in the log before {@link #adaptedTo} lowers the limits. */
    private static final int MANY_DELETIONS = 1_000;

    /**
     * The factor by which the limits shrink when the log is mostly about deleted applications. With a much larger
     * factor, a trim could delete records that a standby replica has not read yet.
     */
    private static final int SHRINK_FACTOR = 10;

    private static final long BYTES = 64L << 20;

    /** 100,000 records or 64 MiB, and at least 20 records per application. The limits shrink after many deletions. */
    public static final TrimLimits DEFAULT = new TrimLimits(100_000, BYTES, 20, true);

    public TrimLimits {
        if (records < 1 || bytes < 1 || perApplication < 4) {
            throw new IllegalArgumentException("records=" + records + " bytes=" + bytes + " perApplication="
                    + perApplication + "; must be at least 1, 1 and 4");
        }
    }

    /** Creates limits with the default number of bytes. */
    public static TrimLimits fixed(long records, int perApplication) {
        return new TrimLimits(records, BYTES, perApplication, false);
    }

    /**
     * Returns lower limits if these limits are adaptive and the log is mostly about deleted applications. Otherwise
     * returns these limits.
     *
     * @param applications number of existing applications
     * @param deletions number of deleted applications that still have records in the log
     */
    TrimLimits adaptedTo(int applications, int deletions) {
        return adaptive && deletions >= Math.max(MANY_DELETIONS, applications) ? shrunk() : this;
    }

    TrimLimits shrunk() {
        return new TrimLimits(records / SHRINK_FACTOR, bytes / SHRINK_FACTOR, perApplication, false);
    }

    /** Returns the maximum number of records for the given number of applications. */
    long maxRecords(int applications) {
        return Math.max(records, (long) perApplication * applications);
    }

    /**
     * Returns the maximum size of the log in bytes.
     *
     * @param newest total size of the newest records of all applications, in bytes
     */
    long maxBytes(long newest) {
        return Math.max(bytes, perApplication * newest);
    }
}

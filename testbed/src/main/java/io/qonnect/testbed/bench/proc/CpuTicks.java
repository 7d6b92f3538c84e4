package io.qonnect.testbed.bench.proc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * CPU time of all cores since the machine booted.
 *
 * @param busy ticks in which a core was in use
 * @param all ticks of all cores
 */
public record CpuTicks(long busy, long all) {
    // field positions in the "cpu" line of /proc/stat, whose label is field 0. Time taken by the hypervisor (steal)
    // counts as busy
    private static final int IDLE = 4;
    private static final int WAITING_FOR_DISKS = 5;
    private static final int STEAL = 8;

    public static CpuTicks now() {
        try {
            return parse(Files.readAllLines(Path.of("/proc/stat")).get(0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses the first line of {@code /proc/stat}. */
    static CpuTicks parse(String line) {
        String[] fields = line.strip().split("\\s+", -1);
        long all = 0;
        for (int i = 1; i <= STEAL; i++) {
            all += Long.parseLong(fields[i]);
        }
        return new CpuTicks(all - Long.parseLong(fields[IDLE]) - Long.parseLong(fields[WAITING_FOR_DISKS]), all);
    }

    /** Returns the share of all cores in use since an earlier snapshot, from 0 to 1. */
    public double shareSince(CpuTicks before) {
        return all == before.all ? 0 : (double) (busy - before.busy) / (all - before.all);
    }
}

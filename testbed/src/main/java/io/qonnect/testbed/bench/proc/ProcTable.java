package io.qonnect.testbed.bench.proc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;

/** Snapshot of all processes. */
public final class ProcTable {
    private final Map<Long, ProcStat> processes = new HashMap<>();

    ProcTable(Collection<ProcStat> all) {
        all.forEach(p -> processes.put(p.pid(), p));
    }

    /** Reads {@code /proc}; empty if the system has none. */
    public static ProcTable now() {
        Map<Long, ProcStat> all = new HashMap<>();
        if (!Files.isDirectory(Path.of("/proc"))) {
            return new ProcTable(all.values());
        }
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path folder : folders) {
                read(folder, all);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ProcTable(all.values());
    }

    private static void read(Path folder, Map<Long, ProcStat> into) {
        try {
            ProcStat stat = ProcStat.parse(Files.readString(folder.resolve("stat")));
            into.put(stat.pid(), stat);
        } catch (IOException e) {
            // the process has ended since the folder was listed
            into.remove(Long.valueOf(folder.getFileName().toString()));
        }
    }

    /**
     * Returns the CPU seconds of a process and all its descendants, ended ones included; empty if there is no such
     * process.
     */
    public OptionalDouble withChildren(long pid) {
        return processes.containsKey(pid) ? OptionalDouble.of(seconds(ticks(pid))) : OptionalDouble.empty();
    }

    private long ticks(long pid) {
        ProcStat own = processes.get(pid);
        long ticks = own == null ? 0 : own.ownTicks() + own.childrenTicks();
        for (ProcStat other : processes.values()) {
            ticks += other.parent() == pid ? ticks(other.pid()) : 0;
        }
        return ticks;
    }

    /** Returns the CPU seconds of a process without its children; empty if there is no such process. */
    public OptionalDouble withoutChildren(long pid) {
        ProcStat own = processes.get(pid);
        return own == null ? OptionalDouble.empty() : OptionalDouble.of(seconds(own.ownTicks()));
    }

    private static double seconds(long ticks) {
        return (double) ticks / ProcStat.TICKS_PER_SECOND;
    }
}

package io.qonnect.testbed.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.qonnect.testbed.TestbedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;

/**
 * Suspends a process, and waits until the suspension has taken effect. Linux hands SIGSTOP to one thread, and the other
 * threads keep working until that thread takes the signal, for example after a wait for the disk.
 */
public final class ProcessPauser {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int POLL_MILLIS = 2;

    /** The states in {@code /proc} of a thread that is stopped, stopped by a debugger, or has ended. */
    private static final String INACTIVE_STATES = "TtZX";

    private ProcessPauser() {}

    /** Returns when no thread of the process runs. On a system without {@code /proc}, only sends the signal. */
    public static void pause(long pid) {
        UnixSignalSender.send("STOP", pid);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (hasActiveThread(pid)) {
            if (System.nanoTime() - deadline > 0) {
                throw new TestbedException("process " + pid + " did not stop within " + TIMEOUT.toSeconds()
                        + " s of SIGSTOP. Check whether it waits for a disk.");
            }
            ReadinessWaiter.pollPause(POLL_MILLIS);
        }
    }

    private static boolean hasActiveThread(long pid) {
        File[] threads = new File("/proc/" + pid + "/task").listFiles();
        return threads != null && Arrays.stream(threads).anyMatch(ProcessPauser::isActive);
    }

    private static boolean isActive(File thread) {
        try {
            // The state follows the thread's name, which is in parentheses and may hold any bytes.
            String stat = Files.readString(thread.toPath().resolve("stat"), ISO_8859_1);
            return INACTIVE_STATES.indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) < 0;
        } catch (IOException ended) {
            return false;
        }
    }
}

package io.qonnect.testbed.process;

import io.qonnect.testbed.TestbedException;
import java.io.IOException;

/** Sends signals that Java has no method for, with the shell's {@code kill}. */
public final class UnixSignalSender {
    private UnixSignalSender() {}

    /** Sends a signal, named without SIG, for example {@code STOP}; fails if there is no such process. */
    public static void send(String signal, long pid) {
        // kill reads 0 and negative numbers as groups of processes, and -1 as all processes of the machine
        if (pid <= 0) {
            throw new TestbedException("signal " + signal + " was not sent, because the process does not run");
        }
        try {
            Process kill = new ProcessBuilder(
                            "/bin/sh", "-c", "kill -s \"$1\" \"$2\"", "sh", signal, Long.toString(pid))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (kill.waitFor() != 0) {
                throw new TestbedException("signal " + signal + " could not be sent to process " + pid);
            }
        } catch (IOException failed) {
            throw new TestbedException("signal " + signal + " could not be sent: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while sending " + signal, interrupted);
        }
    }
}

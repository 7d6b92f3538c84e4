package io.qonnect.testbed.images;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.LogTail;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs programs, waits until they exit, and appends their output to a log file. */
final class CommandRunner {
    private static final int LAST_LINES = 10;

    private final Path log;

    CommandRunner(Path log) {
        this.log = log;
        Folders.create(log.toAbsolutePath().resolveSibling(""));
    }

    /** Runs a program. If the program fails, throws an exception that contains the last lines of the log. */
    void run(Path folder, Map<String, String> environment, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        if (finish(builder, command) != 0) {
            throw new TestbedException(command.get(0) + " failed; read " + log + ", which ends with:\n"
                    + LogTail.of(log, LAST_LINES).strip());
        }
    }

    void run(Path folder, String... command) {
        run(folder, Map.of(), List.of(command));
    }

    private static int finish(ProcessBuilder builder, List<String> command) {
        try {
            Process process = builder.start();
            try {
                return process.waitFor();
            } catch (InterruptedException interrupted) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
                throw new TestbedException("interrupted while " + command.get(0) + " ran", interrupted);
            }
        } catch (IOException failed) {
            throw new TestbedException(command.get(0) + " cannot be run: " + failed.getMessage(), failed);
        }
    }

    /** Returns the standard output of a program; empty if it fails or does not exist. */
    static String output(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(Redirect.DISCARD)
                    .redirectInput(new File("/dev/null"))
                    .start();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? out : "";
        } catch (IOException absent) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}

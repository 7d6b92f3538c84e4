package io.qonnect.testbed.real;

import io.qonnect.testbed.TestbedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs short system commands, such as {@code ip}. */
final class SystemCommandRunner {
    /**
     * Result of a command.
     *
     * @param output standard output and error
     */
    record CommandResult(int code, String output) {
        boolean ok() {
            return code == 0;
        }
    }

    private SystemCommandRunner() {}

    /** Runs a command and returns its output; throws with the output if the command fails. */
    static String run(String... command) {
        return run(List.of(command), "");
    }

    /** Runs a command with the given standard input. */
    static String run(List<String> command, String input) {
        CommandResult answer = tryRun(command, input);
        if (!answer.ok()) {
            throw new TestbedException("`" + String.join(" ", command) + "` failed with code " + answer.code() + ": "
                    + answer.output().strip());
        }
        return answer.output();
    }

    /** Runs a command and returns its exit code and output. A non-zero exit code does not cause an exception. */
    static CommandResult tryRun(String... command) {
        return tryRun(List.of(command), "");
    }

    private static CommandResult tryRun(List<String> command, String input) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new CommandResult(process.waitFor(), output);
        } catch (IOException failed) {
            throw new TestbedException(command.get(0) + " could not be run: " + failed.getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while running " + command.get(0), interrupted);
        }
    }
}

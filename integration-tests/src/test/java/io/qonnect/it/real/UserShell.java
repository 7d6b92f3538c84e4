package io.qonnect.it.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** A shell in which a user types the manual's commands. It prints each command with its output. */
record UserShell(Path folder, Map<String, String> environment) {
    UserShell with(String variable, Object value) {
        Map<String, String> changed = new HashMap<>(environment);
        changed.put(variable, value.toString());
        return new UserShell(folder, changed);
    }

    /** Runs commands, one per line, which must succeed. Returns the standard output of the last. */
    String run(String commands) {
        String output = "";
        for (String command : commands.strip().lines().toList()) {
            output = runOne(command);
        }
        return output;
    }

    private String runOne(String command) {
        print("$ " + command);
        try {
            Path errors = Files.createTempFile(folder, "errors", ".txt");
            Process process = prepare(command).redirectError(errors.toFile()).start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            int code = process.onExit().join().exitValue();
            String all = Files.readString(errors) + output;
            Files.delete(errors);
            print(all);
            assertThat(code).as("the exit code of %s%n%s", command, all).isZero();
            return output;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    ProcessBuilder prepare(String command) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).directory(folder.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("QONNECT_") || name.startsWith("XDG_"));
        // A folder that a test puts first on the PATH, such as that of kubectl, may hold an older Java.
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().putAll(environment);
        return shell;
    }

    /** Runs a command that must end with an exit code, and returns all that it printed. */
    String runFailing(int code, String command) {
        return runOne(command + " 2>&1; test $? = " + code);
    }

    /** Prints text with the time of day, and without the tokens of invitations. */
    static void print(String text) {
        String now = LocalTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
        text.replaceAll("qonnect-invite\\.\\S+", "qonnect-invite.…")
                .lines()
                .forEach(line -> System.out.println("[" + now + "] " + line));
    }
}

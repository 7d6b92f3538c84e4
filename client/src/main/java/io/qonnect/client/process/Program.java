package io.qonnect.client.process;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A program on the user's PATH. It is started without a shell, so arguments need no quoting.
 *
 * @param command the name, and the options that every run has
 * @param environment variables in addition to those of this process
 * @param guide the address of its installation guide
 */
public record Program(List<String> command, Map<String, String> environment, String guide) {
    public static final Program KUBECTL =
            new Program(List.of("kubectl"), Map.of(), "https://kubernetes.io/docs/tasks/tools/");
    public static final Program HELM = new Program(List.of("helm"), Map.of(), "https://helm.sh/docs/intro/install/");

    /** The end of a run, with the lines of standard error as {@code remarks}. */
    public record Result(boolean succeeded, String output, List<String> remarks) {
        /** Returns the output, or fails with a heading and the program's own words. */
        public String orFail(String heading) {
            if (!succeeded) {
                throw RequestFailed.notAccepted(
                        Stream.concat(Stream.of(heading), remarks.stream()).toList());
            }
            return output;
        }
    }

    public Program with(List<String> options) {
        return new Program(Stream.concat(command.stream(), options.stream()).toList(), environment, guide);
    }

    public Program withEnvironment(Map<String, String> variables) {
        return new Program(command, variables, guide);
    }

    public Result run(String... arguments) {
        return run(new byte[0], List.of(arguments));
    }

    /** Runs the program with standard input. Secrets belong there, because other users can see the arguments of a process. */
    public Result run(byte[] input, List<String> arguments) {
        Process process = start(arguments);
        try {
            CompletableFuture<String> errors = inBackground(() -> text(process.getErrorStream()));
            CompletableFuture<Boolean> sent = inBackground(() -> send(input, process));
            String output = text(process.getInputStream());
            return new Result(
                    process.waitFor() == 0 && sent.join(),
                    output,
                    errors.join()
                            .lines()
                            .filter(line -> !line.isBlank())
                            .map(DisplayFormatter::plain)
                            .toList());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown("Stopped while " + command.get(0) + " ran.");
        } finally {
            process.destroy();
        }
    }

    /** Starts the program. The caller reads its output and ends it. */
    public Process start(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(with(arguments).command());
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException failed) {
            // Java's message ends with "error: 2 (REASON)"
            String reason = String.valueOf(failed.getMessage()).replaceFirst(".*error: \\d+ \\((.*?)\\).*", "$1");
            throw RequestFailed.notAccepted("This command needs " + command.get(0) + ", which cannot be started: "
                    + reason + ". Install it: " + guide);
        }
    }

    /** Runs a blocking read or write on a thread of its own, since the common pool may have too few. */
    public static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> {
            Thread thread = new Thread(task, "program-stream");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Returns false if the program ended before it had read its input. Its standard error then says why. */
    private static boolean send(byte[] input, Process process) {
        try (OutputStream stream = process.getOutputStream()) {
            stream.write(input);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    public static String text(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package io.qonnect.client.changes.input.rendering;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A program that the user must have installed on the PATH. It is started without a shell, so arguments need no quoting.
 *
 * @param name name of the executable
 * @param guide address of the installation guide
 */
public record InstalledProgram(String name, String guide) {
    /**
     * The output of a run.
     *
     * @param output the text on standard output
     * @param remarks the lines on standard error
     */
    public record ProgramOutput(String output, List<String> remarks) {}

    /**
     * Runs the program and waits until it ends.
     *
     * @param input name of the chart or Kustomization that is rendered, for error messages
     */
    public ProgramOutput run(String input, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(name));
        command.addAll(arguments);
        Process process;
        try {
            process = new ProcessBuilder(command).start();
        } catch (IOException e) {
            // Java 17 writes "error=2, REASON", and Java 25 "error: 2 (REASON)"
            String reason =
                    String.valueOf(e.getMessage()).replaceFirst(".*error(?:=\\d+, (.*)|: \\d+ \\((.*?)\\).*)", "$1$2");
            throw RequestFailed.notAccepted(
                    name + " renders " + input + ", and cannot be started: " + reason + ". Install it: " + guide);
        }
        try {
            process.getOutputStream().close();
            CompletableFuture<String> outputText = CompletableFuture.supplyAsync(() -> text(process.getErrorStream()));
            String output = text(process.getInputStream());
            List<String> remarks = outputText
                    .join()
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(DisplayFormatter::plain)
                    .toList();
            if (process.waitFor() != 0) {
                List<String> sentences = new ArrayList<>(List.of(name + " cannot render " + input + ":"));
                sentences.addAll(remarks);
                throw RequestFailed.refused(sentences);
            }
            return new ProgramOutput(output, remarks);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RequestFailed.notAccepted("Stopped while " + name + " rendered " + input + ".");
        } finally {
            process.destroy();
        }
    }

    private static String text(InputStream in) {
        try (in) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            in.transferTo(all);
            return all.toString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

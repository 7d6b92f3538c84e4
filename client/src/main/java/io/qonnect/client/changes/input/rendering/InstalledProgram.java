package io.qonnect.client.changes.input.rendering;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.process.Program;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A program of the user that renders manifests, so that its failure means invalid input.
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
        Program.Result result = new Program(List.of(name), Map.of(), guide).run(new byte[0], arguments);
        if (!result.succeeded()) {
            throw RequestFailed.refused(
                    Stream.concat(Stream.of(name + " cannot render " + input + ":"), result.remarks().stream())
                            .toList());
        }
        return new ProgramOutput(result.output(), result.remarks());
    }
}

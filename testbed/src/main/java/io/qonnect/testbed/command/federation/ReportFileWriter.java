package io.qonnect.testbed.command.federation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The file to which a command writes its report. */
public final class ReportFileWriter {
    private ReportFileWriter() {}

    /** Fails if the report file cannot be written. Called before a long run, so that the run is not wasted. */
    public static void check(@Nullable Path file) {
        if (file == null) {
            return;
        }
        Path folder = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file) || folder == null || !Files.isWritable(folder)) {
            throw RequestFailed.usage(
                    "--report is \"" + file + "\"; it must be a file in a folder that can be written.");
        }
    }

    /** Writes the report; does nothing if the file is null. */
    public static void write(@Nullable Path file, Map<String, Object> report) {
        if (file == null) {
            return;
        }
        try {
            Files.writeString(file, DisplayFormatter.json(report));
        } catch (IOException e) {
            throw RequestFailed.notAccepted("The report cannot be written to " + file + ": " + e.getMessage());
        }
    }
}

package io.qonnect.cli.command.application;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.InputProblemFormatter;
import io.qonnect.client.changes.input.generated.GeneratedValueEditor;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code publish} and {@code diff} for values that a chart generates. */
final class GeneratedValueOptions {
    @Option(
            names = "--renew",
            paramLabel = "SECRET[/KEY]",
            description =
                    "For a chart: replace generated values, such as a password, instead of keeping them; repeatable.")
    List<String> renew = new ArrayList<>();

    @Option(
            names = "--keep-from",
            paramLabel = "FILE",
            description =
                    "For a chart: take generated values from manifests, such as those of helm get manifest; - for standard input.")
    @Nullable
    Path keepFrom;

    boolean isAnySet() {
        return keepFrom != null || !renew.isEmpty();
    }

    boolean readsStandardInput() {
        return PublishInputOptions.STANDARD_INPUT.equals(keepFrom);
    }

    /** Returns the options as arguments of a suggested command. */
    List<String> toArguments() {
        List<String> words = new ArrayList<>();
        renew.forEach(name -> words.addAll(List.of("--renew", SuggestedCommandFormatter.shellQuote(name))));
        if (keepFrom != null) {
            words.addAll(List.of("--keep-from", SuggestedCommandFormatter.shellQuote(keepFrom.toString())));
        }
        return words;
    }

    ReadResult<PreparedApplication> applyTo(PreparedApplication prepared) {
        if (!isAnySet()) {
            return ReadResult.ok(prepared);
        }
        GeneratedValueEditor editor = new GeneratedValueEditor(prepared.document());
        editor.renew(renew);
        if (keepFrom != null) {
            try (InputStream in = readsStandardInput() ? System.in : Files.newInputStream(keepFrom)) {
                editor.keepFrom(
                        in.readNBytes(StrictDocumentParser.LIMIT + 1),
                        readsStandardInput() ? "standard input" : keepFrom.toString());
            } catch (IOException e) {
                return ReadResult.refused(List.of(InputProblemFormatter.unreadable(keepFrom, e)));
            }
        }
        List<String> remarks = Stream.concat(prepared.remarks().stream(), editor.remarks().stream())
                .toList();
        return ApplicationReader.read(Json.bytes(editor.document()))
                .then(application -> ReadResult.ok(new PreparedApplication(application, editor.document(), remarks)));
    }
}

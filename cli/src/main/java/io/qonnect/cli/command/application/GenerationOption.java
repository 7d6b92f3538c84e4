package io.qonnect.cli.command.application;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ExpectedGeneration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --if-generation}, which keeps a change from replacing a version that its author has not seen. */
final class GenerationOption {
    @Option(
            names = "--if-generation",
            paramLabel = "N|none|any",
            description =
                    "Only if the application is at this generation; none: only if it is new; any: only if it exists.")
    private @Nullable String text;

    /** Returns the generation that the application must have; null = the option is not given. */
    @Nullable
    ExpectedGeneration expected() {
        ExpectedGeneration expected = text == null ? null : new ExpectedGeneration(text);
        if (expected != null && !expected.isValid()) {
            throw RequestFailed.usage("--if-generation is " + SafeText.quoted(expected.text())
                    + "; it must be a generation, none or any.");
        }
        return expected;
    }
}

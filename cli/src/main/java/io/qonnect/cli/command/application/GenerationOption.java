package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.SafeText;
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

    /**
     * Fails before anything is sent if the application is not at the generation given with {@code --if-generation}. The
     * Streams process checks again, because another change may arrive first.
     *
     * @param view contains the accepted application versions
     * @param hash the content hash of the change; the check passes if the newest version already has this content
     */
    void check(ConnectionOptions connection, FederationView view, AppKey key, String hash) {
        ExpectedGeneration expected = expected();
        Wish newest = expected == null ? null : connection.newest(view, key).wish();
        if (expected != null && (newest == null || !newest.hash().equals(hash))) {
            check(expected, key, newest);
        }
    }

    /**
     * Fails unless the newest version of an application is as expected.
     *
     * @param newest the newest version; null = the application has none
     */
    static void check(ExpectedGeneration expected, AppKey key, @Nullable Wish newest) {
        Long generation = newest == null ? null : newest.generation();
        boolean exists = newest != null && !newest.deleted();
        if (!expected.isMetBy(generation, exists)) {
            throw RequestFailed.notAccepted("The change " + expected.conflict(key, generation, exists)
                    + ". Nothing was changed. To see its versions: " + SuggestedCommandFormatter.PROGRAM + " history "
                    + DisplayFormatter.app(key));
        }
    }
}

package io.qonnect.testbed.command.federation;

import io.qonnect.cli.Console;
import io.qonnect.cli.MachineFault;
import io.qonnect.cli.Spinner;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.Context;
import io.qonnect.client.text.Texts;
import io.qonnect.testbed.Progress;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A federation that lives as long as one command; an interrupt ends it, too. Its folder is deleted after success.
 * Otherwise it is kept for its logs, and its path is printed.
 */
public final class TemporaryFederation implements AutoCloseable {
    private final Path folder;
    private final Federation federation;
    private final Console console;
    private final CleanupAction ending;
    private volatile boolean keepFolder = true;

    private TemporaryFederation(Path folder, Federation federation, Console console, CleanupAction ending) {
        this.ending = ending;
        this.folder = folder;
        this.federation = federation;
        this.console = console;
    }

    /** Starts a federation and reports the progress. */
    public static TemporaryFederation start(String purpose, FederationFlags flags, Console console) {
        return start(purpose, flags, console, options -> options);
    }

    /** Starts a federation whose member clusters keep an audit log of their agents' writes. */
    public static TemporaryFederation startAudited(String purpose, FederationFlags flags, Console console) {
        return start(
                purpose,
                flags,
                console,
                options -> options.withKube(options.kube().withAudit()));
    }

    /** Starts a federation whose options differ from those of the flags. */
    public static TemporaryFederation start(
            String purpose, FederationFlags flags, Console console, UnaryOperator<FederationOptions> change) {
        Path folder = Context.home(System.getenv())
                .resolve(purpose + "-" + ProcessHandle.current().pid());
        long begun = System.nanoTime();
        try (Spinner spinner = console.spinner("starting")) {
            FederationOptions options = change.apply(flags.options(folder, spinner::say));
            DiskSpace.prepare(folder);
            CleanupAction ending = CleanupAction.with(() -> sayWhereLogsAre(folder, console));
            Federation federation = start(options, ending, line -> spinner.say("  " + line));
            spinner.say("Started in " + Texts.span(Duration.ofNanos(System.nanoTime() - begun)) + "; logs in "
                    + folder.resolve("logs"));
            TemporaryFederation own = new TemporaryFederation(folder, federation, console, ending);
            ending.replaceAction(own::end);
            return own;
        } catch (TestbedException | IOException | UncheckedIOException e) {
            List<String> sentences =
                    new ArrayList<>(MachineFault.of(e).orElse(List.of(String.valueOf(e.getMessage()))));
            sentences.set(0, "The federation could not be started: " + sentences.get(0));
            if (Files.isDirectory(folder)) {
                sentences.add("Its logs are in " + folder + ".");
            }
            throw RequestFailed.notAccepted(sentences);
        }
    }

    private static Federation start(FederationOptions options, CleanupAction ending, Progress progress) {
        try {
            return Federation.start(options, Distribution.find(), progress);
        } catch (RuntimeException e) {
            ending.replaceAction(() -> {}); // the error message names the folder of the logs
            throw e;
        }
    }

    public Federation federation() {
        return federation;
    }

    /** Returns the folder of data and logs. */
    public Path folder() {
        return folder;
    }

    /** Marks the command as successful, so that the folder is deleted at the end. */
    public void dropFolder() {
        keepFolder = false;
    }

    @Override
    public void close() {
        ending.close();
    }

    private void end() {
        console.say("Ending the federation ...");
        Spinner spinner = console.spinner("ending");
        try {
            federation.close();
        } finally {
            spinner.close();
        }
        if (keepFolder) {
            sayWhereLogsAre(folder, console);
        } else {
            Folders.delete(folder);
        }
    }

    private static void sayWhereLogsAre(Path folder, Console console) {
        console.say("The logs are in " + folder + ".");
    }
}

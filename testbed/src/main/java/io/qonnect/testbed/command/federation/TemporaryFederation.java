package io.qonnect.testbed.command.federation;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.LocalErrorHints;
import io.qonnect.cli.console.Spinner;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.ProgressListener;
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
 * A federation that runs only for the duration of one command, and also ends when the command is interrupted. If the
 * command succeeds, the federation's folder is deleted. Otherwise the folder is kept for its logs, and its path is
 * printed.
 */
public final class TemporaryFederation implements AutoCloseable {
    private final Path folder;
    private final Federation federation;
    private final Console console;
    private final CleanupAction cleanup;
    private volatile boolean keepFolder = true;

    private TemporaryFederation(Path folder, Federation federation, Console console, CleanupAction cleanup) {
        this.cleanup = cleanup;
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

    /** Starts a federation with options that the caller adjusts after they are read from the command-line flags. */
    public static TemporaryFederation start(
            String purpose, FederationFlags flags, Console console, UnaryOperator<FederationOptions> change) {
        return start(purpose, flags, console, change, true);
    }

    /**
     * Starts a federation with options that the caller adjusts after they are read from the command-line flags.
     *
     * @param verbose whether each step of the start is printed on its own line; otherwise only the spinner shows the
     *     current step
     */
    public static TemporaryFederation start(
            String purpose,
            FederationFlags flags,
            Console console,
            UnaryOperator<FederationOptions> change,
            boolean verbose) {
        // process ids repeat, and a failed command has left its logs under its id
        Path folder = Folders.unused(FederationContext.stateDirectory(System.getenv())
                .resolve(purpose + "-" + ProcessHandle.current().pid()));
        long startNanos = System.nanoTime();
        try (Spinner spinner = console.spinner("starting")) {
            FederationOptions options = change.apply(flags.options(folder, spinner::printLine));
            DiskSpaceCheck.prepare(folder);
            CleanupAction cleanup = CleanupAction.with(() -> printLogFolder(folder, console));
            Federation federation = start(
                    options,
                    cleanup,
                    verbose ? line -> spinner.printLine("  " + line) : line -> spinner.update(line, ""));
            spinner.printLine("Started in " + DisplayFormatter.span(Duration.ofNanos(System.nanoTime() - startNanos))
                    + (verbose ? "; logs in " + folder.resolve("logs") : "."));
            TemporaryFederation temporary = new TemporaryFederation(folder, federation, console, cleanup);
            cleanup.replaceAction(temporary::end);
            return temporary;
        } catch (TestbedException | IOException | UncheckedIOException e) {
            List<String> sentences =
                    new ArrayList<>(LocalErrorHints.of(e).orElse(List.of(String.valueOf(e.getMessage()))));
            sentences.set(0, "The federation could not be started: " + sentences.get(0));
            if (Files.isDirectory(folder)) {
                sentences.add("Its logs are in " + folder + ".");
            }
            throw RequestFailed.notAccepted(sentences);
        }
    }

    private static Federation start(FederationOptions options, CleanupAction cleanup, ProgressListener progress) {
        try {
            return Federation.start(options, Distribution.find(), progress);
        } catch (RuntimeException e) {
            cleanup.replaceAction(() -> {}); // skip the cleanup: the error message already names the folder of the logs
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
    public void deleteFolderOnClose() {
        keepFolder = false;
    }

    @Override
    public void close() {
        cleanup.close();
    }

    private void end() {
        console.message("Ending the federation ...");
        Spinner spinner = console.spinner("ending");
        try {
            federation.close();
        } finally {
            spinner.close();
        }
        if (keepFolder) {
            printLogFolder(folder, console);
        } else {
            Folders.delete(folder);
        }
    }

    private static void printLogFolder(Path folder, Console console) {
        console.message("The logs are in " + folder + ".");
    }
}

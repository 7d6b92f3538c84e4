package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.kb.seal.SealingStatus;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "create",
        header = "Create the first key",
        description = {
            "Makes the first key of a federation. Keys that exist are left as they are.",
            "If you name Kafka or a context, no key is made for a federation that seals already."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect keys create --file keys.json",
            "  qonnect keys create --secret qonnect-keys -n qonnect"
        })
final class CreateKeysCommand extends BaseCommand {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    @Mixin
    KeyringStoreOptions place = new KeyringStoreOptions();

    @Option(
            names = "--wait-for-kafka",
            paramLabel = "TIME",
            description = "Keep trying for this long while Kafka does not answer.")
    @Nullable
    String waitForKafka;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Duration patience =
                waitForKafka == null ? Duration.ZERO : ArgumentParser.parseDuration("--wait-for-kafka", waitForKafka);
        // the default context may be any federation on this machine, and need not be the one that the keys are for
        boolean named =
                !connection.isContext() || spec.commandLine().getParseResult().hasMatchedOption("--context");
        KeyringEditor editor = place.editor();
        KeyringEditor.Result result = editor.create(() -> named ? announced(patience) : Optional.empty());
        String key = result.keys().newest().id();
        if (result.added().isEmpty()) {
            console().data("The key " + key + " is in " + editor.store().name() + " already. Nothing was changed.");
        } else {
            console().data("Created the key " + key + " in " + editor.store().name() + ".");
            console().message("Sealed Secrets and backups open only with this key, so keep a copy.");
            console().printNext(place.exportCommand());
        }
        return ExitCode.OK;
    }

    /** Returns what Intake announces, and tries again while Kafka, its host name or its user may still be starting. */
    private Optional<SealingStatus> announced(Duration patience) {
        long start = System.nanoTime();
        while (true) {
            try {
                return connection.sealing();
            } catch (RequestFailed failed) {
                if (failed.kind() == RequestFailed.Kind.Refused
                        || Duration.ofNanos(System.nanoTime() - start).compareTo(patience) >= 0) {
                    throw failed;
                }
                console().message(failed.getMessage() + " Trying again.");
            }
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw RequestFailed.notAccepted("Stopped while waiting for Kafka.");
            }
        }
    }
}

package io.qonnect.routes.process;

import io.qonnect.connections.KeyringFile;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.telemetry.KeyFileGauges;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the federation's private keys to the main loop, at the start and whenever their file has changed. A key that the
 * file has lost is kept, because running components may still need it.
 */
public final class KeyringWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyringWatcher.class);
    private static final long INTERVAL_SECONDS = 1;

    private final @Nullable KeyringFile file;
    private final Mailbox mailbox;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread daemon = new Thread(task, "keys");
        daemon.setDaemon(true);
        return daemon;
    });

    private KeyringFile.Content last = new KeyringFile.Content(Optional.empty(), Optional.empty());

    private @Nullable Keyring held;

    /** Creates a watcher; {@code file} null = the process has no keys. */
    public KeyringWatcher(@Nullable KeyringFile file, Mailbox mailbox) {
        this.file = file;
        this.mailbox = mailbox;
    }

    /** Reads the file before it returns, so that the main loop knows the keys before any wish. */
    public void start() {
        mailbox.post(new LeadLoopMessage.KeysLoaded(null));
        if (file != null) {
            KeyringFile watched = file;
            KeyFileGauges.register(watched::keyCount, watched::isUsable);
            read(watched);
            var _ = thread.scheduleWithFixedDelay(
                    () -> read(watched), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    void read(KeyringFile watched) {
        KeyringFile.Content now = watched.read();
        if (!now.problem().equals(last.problem())) {
            now.problem()
                    .ifPresent(problem -> LOG.warn(
                            "{} Components with sealed Secrets wait unless their key was read earlier. Restore the file.",
                            problem));
        }
        if (!now.keys().equals(last.keys())) {
            now.keys().ifPresent(keys -> {
                LOG.info("The keys of the federation were read. ids={}", keys.keyIds());
                held = held == null ? keys : keys.mergedWith(held);
                mailbox.post(new LeadLoopMessage.KeysLoaded(held));
            });
        }
        last = now;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

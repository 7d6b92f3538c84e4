package io.qonnect.routes.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.connections.KeyringFile;
import io.qonnect.kb.seal.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyringWatcherTest {
    private final Keyring first = Keyring.generate();
    private final Keyring rotated = first.rotated();

    @TempDir
    Path folder;

    @Test
    void takesTheKeyOfARotation() throws Exception {
        Keyring held = heldAfter(first, rotated);

        assertThat(held.keyIds()).isEqualTo(rotated.keyIds());
    }

    @Test
    void keepsTheKeyThatAnEarlierCopyOfTheFileLacks() throws Exception {
        assertThat(heldAfter(rotated, first).keyIds()).isEqualTo(rotated.keyIds());
    }

    @Test
    void keepsItsKeysWhenTheFileGetsOthers() throws Exception {
        Keyring other = Keyring.generate();

        Keyring held = heldAfter(first, other);

        assertThat(held.keyIds()).containsAll(first.keyIds());
        assertThat(held.newest()).isEqualTo(other.newest());
    }

    /** Returns the keys that the main loop has after the file has had each of the contents. */
    private Keyring heldAfter(Keyring... contents) throws IOException, InterruptedException {
        Path path = folder.resolve("keys.json");
        KeyringFile file = new KeyringFile(path);
        Mailbox mailbox = new Mailbox();
        try (KeyringWatcher watcher = new KeyringWatcher(file, mailbox)) {
            for (Keyring content : contents) {
                Files.writeString(path, content.toJson());
                watcher.read(file);
            }
        }
        Keyring held = null;
        for (List<LeadLoopMessage> items = mailbox.take(0); items != null; items = mailbox.take(0)) {
            held = ((LeadLoopMessage.KeysLoaded) items.get(0)).keys();
        }
        return Objects.requireNonNull(held);
    }
}

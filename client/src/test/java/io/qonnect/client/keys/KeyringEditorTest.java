package io.qonnect.client.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.keys.kubernetes.SecretClient;
import io.qonnect.client.keys.kubernetes.SecretKeyringStore;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs the editor on a Secret whose API server is a mock, so that another writer can come between a read and a write. */
class KeyringEditorTest {
    private final MockSecretClient api = new MockSecretClient();
    private final KeyringEditor editor = new KeyringEditor(new SecretKeyringStore(api, "keys"));

    private static final class MockSecretClient implements SecretClient {
        @Nullable
        ObjectNode stored;
        /** Decides the next write; null = it succeeds. */
        @Nullable
        Consumer<ObjectNode> nextWrite;

        @Override
        public Optional<ObjectNode> get(String name) {
            return Optional.ofNullable(stored).map(ObjectNode::deepCopy);
        }

        @Override
        public void create(ObjectNode secret) {
            replace(secret);
        }

        @Override
        public void replace(ObjectNode secret) {
            Consumer<ObjectNode> instead = nextWrite;
            nextWrite = null;
            if (instead != null) {
                instead.accept(secret);
                throw RequestFailed.notAccepted("The write failed.");
            }
            stored = secret;
        }
    }

    @Test
    void secondOfTwoJobsKeepsTheKeyOfTheFirst() {
        Keyring first = Keyring.generate();
        api.nextWrite = mine -> api.stored = SecretKeyringStore.manifest("keys", first);

        KeyringEditor.Result result = editor.create(Optional::empty);

        assertThat(result.added()).isEmpty();
        assertThat(editor.keys().keyIds()).isEqualTo(first.keyIds());
    }

    @Test
    void twoRotationsAtOnceLoseNoKey() {
        Keyring theirs = editor.create(Optional::empty).keys().rotated();
        api.nextWrite = mine -> api.stored = SecretKeyringStore.manifest("keys", theirs);

        editor.rotate();

        assertThat(editor.keys().keyIds()).hasSize(3).containsAll(theirs.keyIds());
    }

    @Test
    void rotatesOnceIfTheAnswerIsLost() {
        editor.create(Optional::empty);
        api.nextWrite = mine -> api.stored = mine;

        assertThat(editor.rotate().keys().keyIds())
                .hasSize(2)
                .isEqualTo(editor.keys().keyIds());
    }

    @Test
    void passesOnARefusalOfTheApiServer() {
        api.nextWrite = mine -> {};

        assertThatThrownBy(() -> editor.create(Optional::empty)).hasMessage("The write failed.");
    }

    @Test
    void leavesASecretOfAnotherPurposeAlone() {
        ObjectNode other = Json.mapper().createObjectNode();
        other.putObject("data").put("password", "aHVudGVyMg==");
        api.stored = other;

        assertThatThrownBy(() -> editor.create(Optional::empty))
                .hasMessageContaining("has no entry keys.json")
                .hasMessageNotContaining("aHVu");
        assertThat(api.stored).isSameAs(other);
    }

    @Test
    void makesNoKeyWhileTheFederationSealsForAnother() {
        Keyring lost = Keyring.generate();

        assertThatThrownBy(() -> editor.create(
                        () -> Optional.of(TestRecords.sealingStatus(lost.newest(), lost.keyIds(), false, false))))
                .hasMessageContaining(lost.newest().id());
        assertThat(api.stored).isNull();
        assertThat(editor.create(
                                () -> Optional.of(TestRecords.sealingStatus(lost.newest(), lost.keyIds(), false, true)))
                        .added())
                .hasSize(1);
    }

    @Test
    void needsNoKafkaWhenTheKeysExist() {
        editor.create(Optional::empty);

        assertThat(editor.create(() -> {
                            throw new AssertionError("Kafka was asked");
                        })
                        .added())
                .isEmpty();
    }
}

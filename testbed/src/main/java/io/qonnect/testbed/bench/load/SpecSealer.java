package io.qonnect.testbed.bench.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.intake.SealingSetup;
import io.qonnect.streams.intake.kafka.KeysTopicReader;
import java.util.Optional;

/** Seals the Secrets of a spec as a writer does, if the federation seals. */
final class SpecSealer {
    private final Optional<PublicSealingKey> key;

    SpecSealer(String bootstrap) {
        try {
            key = new KeysTopicReader(KafkaConnectionSettings.open(bootstrap), "bench")
                    .newest()
                    .filter(status -> !status.undone())
                    .map(SealingStatus::publicKey);
        } catch (SealingSetup.Announcements.Unreadable e) {
            throw new IllegalStateException(Topics.KEYS + " cannot be read", e);
        }
    }

    byte[] seal(AppKey application, byte[] spec) {
        if (key.isEmpty()) {
            return spec;
        }
        try {
            JsonNode document = Json.read(spec, JsonNode.class);
            SecretSealer.seal(document, application.namespace(), key.get());
            return Json.bytes(document);
        } catch (UnreadableRecordException | SealException e) {
            throw new IllegalStateException("the spec of " + application + " cannot be sealed", e);
        }
    }
}

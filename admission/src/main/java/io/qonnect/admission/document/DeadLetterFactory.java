package io.qonnect.admission.document;

import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates dead letters for refused records. */
public final class DeadLetterFactory {
    private static final int KEY_CHARACTERS = 256;

    private DeadLetterFactory() {}

    /** Creates a dead letter from the problems of an input. There must be at least one problem. */
    public static DeadLetter of(
            String topic,
            int partition,
            long offset,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Problem> problems) {
        List<String> sentences = problems.stream().map(Problem::sentence).toList();
        return of(topic, partition, offset, key, value, problems.get(0).code(), sentences);
    }

    /**
     * Creates the dead letter for a refused record from an error code and error messages. The record's value is
     * truncated, or left out if it may contain a Secret.
     */
    public static DeadLetter of(
            String topic,
            int partition,
            long offset,
            byte @Nullable [] key,
            byte @Nullable [] value,
            String code,
            List<String> sentences) {
        byte[] bytes = value == null ? new byte[0] : value;
        byte[] includedBytes = SecretDetector.mayBeIn(bytes)
                ? new byte[0]
                : Arrays.copyOf(bytes, Math.min(bytes.length, DeadLetter.MAX_VALUE_BYTES));
        return new DeadLetter(
                topic,
                partition,
                offset,
                code,
                sentences,
                key == null ? null : keyText(key),
                bytes.length,
                Sha256.hex(bytes),
                Base64.getEncoder().encodeToString(includedBytes),
                null,
                null);
    }

    private static String keyText(byte[] key) {
        String text = new String(Arrays.copyOf(key, Math.min(key.length, 4 * KEY_CHARACTERS)), StandardCharsets.UTF_8);
        return text.length() <= KEY_CHARACTERS ? text : text.substring(0, KEY_CHARACTERS);
    }
}

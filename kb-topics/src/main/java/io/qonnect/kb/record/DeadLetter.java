package io.qonnect.kb.record;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Value of a {@code .dlt} topic: a record that was refused, with the reasons.
 *
 * @param topic topic of the refused record
 * @param partition its partition
 * @param offset its offset
 * @param code stable UPPER_CASE code of the first problem
 * @param problems every problem, one sentence each
 * @param key the record's key as text, cut to 256 characters; null = none
 * @param length length of the value in bytes
 * @param sha256 of the whole value, hex; empty when the federation seals and the value is left out, since a hash lets
 *     readers guess a password
 * @param value the first 64 KiB of the value, base64; empty when the value may contain a Secret, or is larger than 2 MiB
 * @param application {@code ns/name} of the application that the record was to change; null = not known
 * @param field path of the first problem in the document; null = the problem is not that of one field
 */
public record DeadLetter(
        String topic,
        int partition,
        long offset,
        String code,
        List<String> problems,
        @Nullable String key,
        long length,
        String sha256,
        String value,
        @Nullable String application,
        @Nullable String field) {
    /** Upper limit for the bytes of the value that a dead letter includes. */
    public static final int MAX_VALUE_BYTES = 64 * 1024;

    public DeadLetter {
        problems = List.copyOf(problems);
    }

    /** Returns this dead letter with the application and the field that it is about. */
    public DeadLetter about(@Nullable String application, @Nullable String field) {
        return new DeadLetter(topic, partition, offset, code, problems, key, length, sha256, value, application, field);
    }

    /** Returns this dead letter without its hash, if the value was left out. */
    public DeadLetter withoutHashOfSecrets() {
        return value.isEmpty() && length > 0
                ? new DeadLetter(topic, partition, offset, code, problems, key, length, "", value, application, field)
                : this;
    }
}

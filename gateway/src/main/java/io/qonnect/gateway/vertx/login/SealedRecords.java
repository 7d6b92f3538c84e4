package io.qonnect.gateway.vertx.login;

import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Seals records of one type for clients to keep, so that replicas share no state. */
final class SealedRecords<T> {
    private final CookieCipher cipher;
    private final Class<T> type;

    /**
     * Creates the sealer of one type.
     *
     * @param purpose keeps these records from being taken for others, or for a cookie. All releases must agree on it
     */
    SealedRecords(CookieCipher cipher, String purpose, Class<T> type) {
        this.cipher = cipher.forPurpose(purpose);
        this.type = type;
    }

    String seal(T record) {
        return cipher.seal(Json.text(record));
    }

    /** Returns empty for a text that was changed, or was sealed with another key or for another purpose. */
    Optional<T> open(String sealed) {
        return cipher.open(sealed).flatMap(json -> Json.tryRead(json.getBytes(StandardCharsets.UTF_8), type));
    }
}

package io.qonnect.kb.seal;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The record of the topic {@code keys}, by which Intake tells writers how to seal. A federation without it does not seal.
 *
 * @param publicKey the key for which writers seal
 * @param keyIds the ids of all keys that Intake can open values with, oldest first
 * @param refusesClear whether Intake refuses values that are not sealed
 * @param undone whether sealing was turned off again. Writers then send clear values, and sealed ones still open
 * @param problem what is wrong with the keys or the settings of Streams, as sentences; null = nothing
 */
public record SealingStatus(
        PublicSealingKey publicKey,
        List<String> keyIds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean refusesClear,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean undone,
        @Nullable String problem) {
    /** The key of the record. */
    public static final String KEY = "federation";

    public SealingStatus {
        keyIds = keyIds == null ? List.of() : List.copyOf(keyIds);
    }
}

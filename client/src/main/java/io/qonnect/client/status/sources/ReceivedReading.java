package io.qonnect.client.status.sources;

import io.qonnect.kb.reading.Reading;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A record of the topic {@code readings} with the result of its check.
 *
 * @param at when the broker appended the record
 * @param reading null = the record is malformed
 * @param refusal why the record is malformed; null = the record is valid
 */
public record ReceivedReading(
        String source,
        Instant at,
        @Nullable Reading reading,
        @Nullable String refusal) {}

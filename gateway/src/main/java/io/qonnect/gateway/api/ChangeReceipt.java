package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.reason.Warning;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Confirms a change, and gives its position in Kafka.
 *
 * @param application null = the change does not concern an application
 * @param generation the application's generation after the change; null = the Streams process has not accepted the
 *     change yet, or the change creates no version
 */
record ChangeReceipt(
        String topic,
        long offset,
        @Nullable AppKey application,
        @Nullable Long generation,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Warning> warnings) {}

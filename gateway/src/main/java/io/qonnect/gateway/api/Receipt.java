package io.qonnect.gateway.api;

import io.qonnect.kb.name.AppKey;
import org.jspecify.annotations.Nullable;

/**
 * Says where Kafka keeps a change.
 *
 * @param application null = the change is not about one
 * @param generation that of the application once Intake has accepted the change; null = Intake has not answered yet
 */
record Receipt(
        String topic,
        long offset,
        @Nullable AppKey application,
        @Nullable Long generation) {}

package io.qonnect.gateway.api;

import io.qonnect.kb.name.AppKey;
import org.jspecify.annotations.Nullable;

/**
 * Confirms a change, and gives its position in Kafka.
 *
 * @param application null = the change does not concern an application
 * @param generation the application's generation once the Intake validator has accepted the change; null = Intake has
 *     not answered yet
 */
record ChangeReceipt(
        String topic,
        long offset,
        @Nullable AppKey application,
        @Nullable Long generation) {}

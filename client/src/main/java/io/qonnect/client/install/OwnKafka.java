package io.qonnect.client.install;

import java.util.Map;

/**
 * A Kafka that the user has already.
 *
 * @param settings client settings with their key stores inside; empty = that Kafka needs none
 * @param administers whether those settings may create users. If not, all programs of the first cluster share them
 */
public record OwnKafka(String servers, Map<String, String> settings, boolean administers) {}

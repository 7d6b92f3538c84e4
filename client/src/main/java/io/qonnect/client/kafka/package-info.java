/** Kafka access of the commands: reads topics, sends records and inspects brokers. */
@NullMarked
package io.qonnect.client.kafka;

import org.jspecify.annotations.NullMarked;

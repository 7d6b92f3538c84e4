/** Writes polled metric values to Kafka. */
@NullMarked
package io.qonnect.signals.kafka;

import org.jspecify.annotations.NullMarked;

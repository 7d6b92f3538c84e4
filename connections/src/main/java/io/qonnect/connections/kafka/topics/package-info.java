/** Creates and checks topics on a Kafka cluster. */
@NullMarked
package io.qonnect.connections.kafka.topics;

import org.jspecify.annotations.NullMarked;

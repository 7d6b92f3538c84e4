/** Tests of the classes that create and inspect Kafka topics. */
@NullMarked
package io.qonnect.connections.kafka.topics;

import org.jspecify.annotations.NullMarked;

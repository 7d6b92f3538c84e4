/** Access to Kafka: bootstrap servers, security settings, and messages for rejected clients. */
@NullMarked
package io.qonnect.connections.kafka;

import org.jspecify.annotations.NullMarked;

/** Kafka clients of the leader: input readers, the producer of a leadership term, and the outbox for events. */
@NullMarked
package io.qonnect.routes.kafka;

import org.jspecify.annotations.NullMarked;

/** The Kafka Streams topology and processor of the Assess stage, which summarises each cluster's state. */
@NullMarked
package io.qonnect.streams.assess.kafka;

import org.jspecify.annotations.NullMarked;

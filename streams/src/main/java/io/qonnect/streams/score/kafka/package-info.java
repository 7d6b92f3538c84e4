/** The Kafka Streams topology and processor of the Score stage, which rates the clusters for each component. */
@NullMarked
package io.qonnect.streams.score.kafka;

import org.jspecify.annotations.NullMarked;

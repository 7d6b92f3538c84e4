/** The Kafka Streams topology and processor of the Intake stage, which validates submitted applications. */
@NullMarked
package io.qonnect.streams.intake.kafka;

import org.jspecify.annotations.NullMarked;

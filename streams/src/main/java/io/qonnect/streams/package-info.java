/**
 * The Kafka Streams process. Its three stages validate submitted applications (Intake), summarise the state of each
 * cluster (Assess), and rate the clusters for each component (Score).
 */
@NullMarked
package io.qonnect.streams;

import org.jspecify.annotations.NullMarked;

/**
 * Measures how the CPU time of the Kafka Streams stages and of the lead grows with the number of clusters and
 * applications.
 */
@NullMarked
package io.qonnect.testbed.bench.growth;

import org.jspecify.annotations.NullMarked;

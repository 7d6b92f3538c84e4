/** Writes the past week and the forecasts of an example to Kafka. */
@NullMarked
package io.qonnect.testbed.example.kafka;

import org.jspecify.annotations.NullMarked;

/** Records the Kafka topics of a running federation, so that they can be checked after a test. */
@NullMarked
package io.qonnect.testbed.history.kafka;

import org.jspecify.annotations.NullMarked;

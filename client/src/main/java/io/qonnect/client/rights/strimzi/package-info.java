/** Writes Kafka's permissions as Strimzi's resources. */
@NullMarked
package io.qonnect.client.rights.strimzi;

import org.jspecify.annotations.NullMarked;

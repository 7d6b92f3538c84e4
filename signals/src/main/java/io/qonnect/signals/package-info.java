/** The process that polls external metric sources, such as price feeds, and publishes their values to Kafka. */
@NullMarked
package io.qonnect.signals;

import org.jspecify.annotations.NullMarked;

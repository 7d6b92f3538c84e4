/** Turns time series of readings into metric values that are stable enough to justify moving a component. */
@NullMarked
package io.qonnect.qos.reading;

import org.jspecify.annotations.NullMarked;

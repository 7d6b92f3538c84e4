/** Runs the Kamelets that poll external sources of metric values. */
@NullMarked
package io.qonnect.signals.camel;

import org.jspecify.annotations.NullMarked;

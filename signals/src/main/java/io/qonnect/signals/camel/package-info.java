/** Runs the Kamelets of sources. */
@NullMarked
package io.qonnect.signals.camel;

import org.jspecify.annotations.NullMarked;

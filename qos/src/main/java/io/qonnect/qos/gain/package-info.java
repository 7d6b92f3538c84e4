/** How much a move gains, and whether that is enough. */
@NullMarked
package io.qonnect.qos.gain;

import org.jspecify.annotations.NullMarked;

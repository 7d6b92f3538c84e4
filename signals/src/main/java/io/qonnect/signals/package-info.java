/** The process that runs the sources of a file and publishes their readings. */
@NullMarked
package io.qonnect.signals;

import org.jspecify.annotations.NullMarked;

/** Reads the record that a producer publishes, and returns a reading or all of its problems. */
@NullMarked
package io.qonnect.admission.reading;

import org.jspecify.annotations.NullMarked;

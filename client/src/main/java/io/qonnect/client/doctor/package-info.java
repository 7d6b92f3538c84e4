/**
 * The checks of {@code doctor}. They turn the observed state of a federation into findings. Does no input or output.
 */
@NullMarked
package io.qonnect.client.doctor;

import org.jspecify.annotations.NullMarked;

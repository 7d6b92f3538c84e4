/**
 * The checks of {@code doctor}, which turn the observed state of a federation into findings. This package does no input
 * or output.
 */
@NullMarked
package io.qonnect.client.analysis.doctor;

import org.jspecify.annotations.NullMarked;

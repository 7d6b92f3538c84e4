/**
 * The scenarios {@code faults} and {@code spread}, which assemble a federation, inject faults and await convergence.
 */
@NullMarked
package io.qonnect.testbed.simulation.federation;

import org.jspecify.annotations.NullMarked;

/** Simulations in which power and prices respond to load. They compare the numbers of QONNECT with the true ones. */
@NullMarked
package io.qonnect.testbed.simulation.load;

import org.jspecify.annotations.NullMarked;

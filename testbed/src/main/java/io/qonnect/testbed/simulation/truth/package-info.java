/** The true state of a simulated federation: what runs where, what it draws and what it costs. The package uses no other code of QONNECT, so that it can judge the numbers of the product. */
@NullMarked
package io.qonnect.testbed.simulation.truth;

import org.jspecify.annotations.NullMarked;

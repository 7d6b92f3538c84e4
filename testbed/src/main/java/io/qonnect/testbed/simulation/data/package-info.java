/** A simulated federation in which components move with their data, while users, leads, agents, Jobs and the store interfere. */
@NullMarked
package io.qonnect.testbed.simulation.data;

import org.jspecify.annotations.NullMarked;

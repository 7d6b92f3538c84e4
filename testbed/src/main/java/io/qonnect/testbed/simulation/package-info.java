/** The engine, options, faults and invariants of the deterministic simulations, which the subpackages implement. */
@NullMarked
package io.qonnect.testbed.simulation;

import org.jspecify.annotations.NullMarked;

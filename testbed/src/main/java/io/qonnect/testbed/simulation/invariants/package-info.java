/** The checks of the invariants that docs/development/verification.md lists. */
@NullMarked
package io.qonnect.testbed.simulation.invariants;

import org.jspecify.annotations.NullMarked;

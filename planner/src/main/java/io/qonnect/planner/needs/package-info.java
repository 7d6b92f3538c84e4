/** The kinds, operators and Kamelets that a component needs of its cluster. */
@NullMarked
package io.qonnect.planner.needs;

import org.jspecify.annotations.NullMarked;

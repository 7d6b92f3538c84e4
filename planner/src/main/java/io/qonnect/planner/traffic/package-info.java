/** The measurements of the traffic between components, as the lead counts them. */
@NullMarked
package io.qonnect.planner.traffic;

import org.jspecify.annotations.NullMarked;

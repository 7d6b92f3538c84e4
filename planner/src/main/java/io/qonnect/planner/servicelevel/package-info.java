/** Judges the readings of components against their service levels. */
@NullMarked
package io.qonnect.planner.servicelevel;

import org.jspecify.annotations.NullMarked;

/** Compares measurements of components, such as response times, with the limits that their specs set. */
@NullMarked
package io.qonnect.planner.servicelevel;

import org.jspecify.annotations.NullMarked;

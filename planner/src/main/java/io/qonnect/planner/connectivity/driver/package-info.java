/** The interface of connectivity drivers, and the values and objects that they share. */
@NullMarked
package io.qonnect.planner.connectivity.driver;

import org.jspecify.annotations.NullMarked;

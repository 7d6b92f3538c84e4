/** Decides which copy answers the calls to each Service, and has a driver turn that into objects. */
@NullMarked
package io.qonnect.planner.connectivity;

import org.jspecify.annotations.NullMarked;

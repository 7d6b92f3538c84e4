/** The state of a component, as the command line, the gateway and the metrics show it. No decision depends on it. */
@NullMarked
package io.qonnect.planner.status;

import org.jspecify.annotations.NullMarked;

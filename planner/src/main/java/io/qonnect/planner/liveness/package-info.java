/** Liveness of clusters, from the monotonic times at which their heartbeats are received. */
@NullMarked
package io.qonnect.planner.liveness;

import org.jspecify.annotations.NullMarked;

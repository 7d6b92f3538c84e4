/** Chooses the cluster and the start of Jobs that may wait. */
@NullMarked
package io.qonnect.planner.start;

import org.jspecify.annotations.NullMarked;

/** Keeps the clusters' command topics and the {@code placements} topic in line with the leader's decisions. */
@NullMarked
package io.qonnect.planner.output;

import org.jspecify.annotations.NullMarked;

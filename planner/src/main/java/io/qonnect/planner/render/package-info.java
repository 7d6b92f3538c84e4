/** Turns decisions into commands for the clusters' agents and records for the {@code placements} topic. */
@NullMarked
package io.qonnect.planner.render;

import org.jspecify.annotations.NullMarked;

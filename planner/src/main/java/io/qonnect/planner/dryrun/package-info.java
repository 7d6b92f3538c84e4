/** Dry run: what the leader would decide for a given application spec. */
@NullMarked
package io.qonnect.planner.dryrun;

import org.jspecify.annotations.NullMarked;

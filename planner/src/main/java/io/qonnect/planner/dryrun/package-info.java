/** Dry run: what the leader would decide for a given wish. */
@NullMarked
package io.qonnect.planner.dryrun;

import org.jspecify.annotations.NullMarked;

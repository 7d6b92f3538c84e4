/** Dry run: what the lead would decide for a given wish. */
@NullMarked
package io.qonnect.client.changes.dryrun.simulation;

import org.jspecify.annotations.NullMarked;

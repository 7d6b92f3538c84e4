/** Tests of dry runs. */
@NullMarked
package io.qonnect.client.changes.dryrun.simulation;

import org.jspecify.annotations.NullMarked;

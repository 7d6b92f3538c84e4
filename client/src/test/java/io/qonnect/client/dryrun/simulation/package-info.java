/** Tests of dry runs. */
@NullMarked
package io.qonnect.client.dryrun.simulation;

import org.jspecify.annotations.NullMarked;

/** Tests of dry runs. */
@NullMarked
package io.qonnect.planner.dryrun;

import org.jspecify.annotations.NullMarked;

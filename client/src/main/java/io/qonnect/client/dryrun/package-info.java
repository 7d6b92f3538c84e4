/** Decides on an application version by the rules of the leader, without publishing it. */
@NullMarked
package io.qonnect.client.dryrun;

import org.jspecify.annotations.NullMarked;

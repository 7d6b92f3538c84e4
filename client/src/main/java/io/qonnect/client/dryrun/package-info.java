/** Decides on a wish by the rules of the lead, without publishing it. */
@NullMarked
package io.qonnect.client.dryrun;

import org.jspecify.annotations.NullMarked;

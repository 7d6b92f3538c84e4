/** Removes the objects that a new version no longer lists, once nothing needs them. */
@NullMarked
package io.qonnect.agent.reconcile.prune;

import org.jspecify.annotations.NullMarked;

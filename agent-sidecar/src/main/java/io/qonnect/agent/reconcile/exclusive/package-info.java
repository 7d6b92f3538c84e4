/** Guards that keep a component which must never run twice from starting on an old command. */
@NullMarked
package io.qonnect.agent.reconcile.exclusive;

import org.jspecify.annotations.NullMarked;

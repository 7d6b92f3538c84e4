/** What all steps of carrying out a command share: its context, its inventory and its outcome. */
@NullMarked
package io.qonnect.agent.reconcile.command;

import org.jspecify.annotations.NullMarked;

/** Runs the commands of the command line against the gateway's models, with the rights of their user. */
@NullMarked
package io.qonnect.gateway.command;

import org.jspecify.annotations.NullMarked;

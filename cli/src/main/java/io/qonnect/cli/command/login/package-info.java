/** The commands that log in to a gateway and out of it. */
@NullMarked
package io.qonnect.cli.command.login;

import org.jspecify.annotations.NullMarked;

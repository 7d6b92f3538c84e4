/** The base class of all commands. */
@NullMarked
package io.qonnect.cli.command.base;

import org.jspecify.annotations.NullMarked;

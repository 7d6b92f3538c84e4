/** The terminal of the command line: its streams, exit codes and hints. */
@NullMarked
package io.qonnect.cli.console;

import org.jspecify.annotations.NullMarked;

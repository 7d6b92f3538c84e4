/** The layout of {@code --help}: groups of commands, short synopses and the order of options. */
@NullMarked
package io.qonnect.cli.help;

import org.jspecify.annotations.NullMarked;

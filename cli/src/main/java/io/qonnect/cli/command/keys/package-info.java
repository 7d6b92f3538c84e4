/** The commands that manage the keys which open sealed Secrets. */
@NullMarked
package io.qonnect.cli.command.keys;

import org.jspecify.annotations.NullMarked;

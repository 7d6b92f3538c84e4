@NullMarked
package io.qonnect.cli.command.keys;

import org.jspecify.annotations.NullMarked;

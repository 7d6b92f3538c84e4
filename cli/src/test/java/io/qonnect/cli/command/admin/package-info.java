@NullMarked
package io.qonnect.cli.command.admin;

import org.jspecify.annotations.NullMarked;

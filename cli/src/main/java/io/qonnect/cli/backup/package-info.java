/** The backup of a federation, and the conditions for restoring it. */
@NullMarked
package io.qonnect.cli.backup;

import org.jspecify.annotations.NullMarked;

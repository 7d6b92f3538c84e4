/** The backup of a federation, and the conditions for restoring it. */
@NullMarked
package io.qonnect.client.backup;

import org.jspecify.annotations.NullMarked;

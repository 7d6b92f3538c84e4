/** The backup of a federation, and the conditions for restoring it. */
@NullMarked
package io.qonnect.client.admin.backup;

import org.jspecify.annotations.NullMarked;

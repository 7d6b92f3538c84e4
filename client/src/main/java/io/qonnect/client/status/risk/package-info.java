/** Finds what works now, but would block a move or has no effect. */
@NullMarked
package io.qonnect.client.status.risk;

import org.jspecify.annotations.NullMarked;

/** Who a user is, and what that user may view and change. */
@NullMarked
package io.qonnect.gateway.access;

import org.jspecify.annotations.NullMarked;

/** The rules by which Application resources of a hub cluster are mirrored to {@code specs}, and get their status. */
@NullMarked
package io.qonnect.gateway.hub;

import org.jspecify.annotations.NullMarked;

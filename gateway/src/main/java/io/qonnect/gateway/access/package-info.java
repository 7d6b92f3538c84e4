/** Users, and their rights to view and change. */
@NullMarked
package io.qonnect.gateway.access;

import org.jspecify.annotations.NullMarked;

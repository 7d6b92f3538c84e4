/** The gateway under load, and at the size of a large federation. */
@NullMarked
package io.qonnect.it.gateway;

import org.jspecify.annotations.NullMarked;

/** The HTTP server: routes, limits, errors and the event stream. */
@NullMarked
package io.qonnect.gateway.vertx;

import org.jspecify.annotations.NullMarked;

/** The operations of the HTTP API, independent of the HTTP server library. Each returns only what the user may view. */
@NullMarked
package io.qonnect.gateway.api;

import org.jspecify.annotations.NullMarked;

/** The operations of the HTTP API. They take values and return values, and show only what the user's rights allow. */
@NullMarked
package io.qonnect.gateway.api;

import org.jspecify.annotations.NullMarked;

/** The hub cluster's API server, through the official client: informer, work queue and leader election. */
@NullMarked
package io.qonnect.gateway.hub.kubernetes;

import org.jspecify.annotations.NullMarked;

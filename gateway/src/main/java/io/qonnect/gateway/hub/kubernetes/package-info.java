/**
 * Watches and updates Application resources with the official Kubernetes client: informer, work queue and leader
 * election.
 */
@NullMarked
package io.qonnect.gateway.hub.kubernetes;

import org.jspecify.annotations.NullMarked;

/**
 * Mirrors the Application resources of one Kubernetes cluster, called the hub, to the {@code specs} topic, and computes
 * their status.
 */
@NullMarked
package io.qonnect.gateway.hub;

import org.jspecify.annotations.NullMarked;

/** Generates least privileges: Kubernetes roles for agents and watchdogs, and Kafka ACLs for all roles. */
@NullMarked
package io.qonnect.client.rights;

import org.jspecify.annotations.NullMarked;

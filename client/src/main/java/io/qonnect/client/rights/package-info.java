/** Least privileges: of agents and watchdogs in their clusters, and of all roles at Kafka. */
@NullMarked
package io.qonnect.client.rights;

import org.jspecify.annotations.NullMarked;

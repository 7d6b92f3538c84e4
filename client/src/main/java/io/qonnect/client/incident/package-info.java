/** Incidents: what the loss of a cluster did to users, and what helps. */
@NullMarked
package io.qonnect.client.incident;

import org.jspecify.annotations.NullMarked;

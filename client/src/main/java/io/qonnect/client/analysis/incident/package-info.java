/** Incidents: what the loss of a cluster did to users, and what helps. */
@NullMarked
package io.qonnect.client.analysis.incident;

import org.jspecify.annotations.NullMarked;

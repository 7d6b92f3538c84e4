/** The agent's own state in its cluster: the inventories, the active agent and the Leases. */
@NullMarked
package io.qonnect.agent.kubernetes.stores;

import org.jspecify.annotations.NullMarked;

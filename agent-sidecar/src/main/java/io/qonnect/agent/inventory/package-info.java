/**
 * The agent's records in the member cluster: for each component the highest decision stamp executed, and its objects.
 */
@NullMarked
package io.qonnect.agent.inventory;

import org.jspecify.annotations.NullMarked;

/** The ConfigMaps in which the agent records the newest command and the Kubernetes objects of each component. */
@NullMarked
package io.qonnect.agent.inventory;

import org.jspecify.annotations.NullMarked;

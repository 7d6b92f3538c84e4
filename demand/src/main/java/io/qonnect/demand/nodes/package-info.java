/** The requirements of a component's pods for nodes, and the node pools that meet them. */
@NullMarked
package io.qonnect.demand.nodes;

import org.jspecify.annotations.NullMarked;

/** The requirements of a component's pods for nodes, and the node pools that meet them. */
@NullMarked
package io.qonnect.kb.application.nodes;

import org.jspecify.annotations.NullMarked;

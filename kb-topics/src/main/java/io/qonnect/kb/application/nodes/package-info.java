/** What the pods of a component need of nodes, and on which node pools they can run. */
@NullMarked
package io.qonnect.kb.application.nodes;

import org.jspecify.annotations.NullMarked;

/** Kinds whose pods an operator creates, and the operators that a cluster has. */
@NullMarked
package io.qonnect.agent.operators;

import org.jspecify.annotations.NullMarked;

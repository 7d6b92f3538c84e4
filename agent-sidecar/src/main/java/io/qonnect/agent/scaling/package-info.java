/** Autoscalers that may put a workload to sleep. */
@NullMarked
package io.qonnect.agent.scaling;

import org.jspecify.annotations.NullMarked;

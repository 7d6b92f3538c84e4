/** The member cluster's Kubernetes API: calls, lists and watches. */
@NullMarked
package io.qonnect.agent.kubernetes;

import org.jspecify.annotations.NullMarked;

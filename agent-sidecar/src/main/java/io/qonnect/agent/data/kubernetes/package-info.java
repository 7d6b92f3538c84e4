/** The Kubernetes objects with which an agent moves data: the permit, the claims, and the Jobs that run restic. */
@NullMarked
package io.qonnect.agent.data.kubernetes;

import org.jspecify.annotations.NullMarked;

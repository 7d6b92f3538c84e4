/** Enforces the quota of a tenant with a ResourceQuota and a LimitRange, which follow what is placed in the cluster. */
@NullMarked
package io.qonnect.agent.quota;

import org.jspecify.annotations.NullMarked;

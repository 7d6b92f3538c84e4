/**
 * Rules for when an exclusive component (allowed in only one cluster at a time) may be started, and when it must be
 * stopped because its cluster is silent.
 */
@NullMarked
package io.qonnect.agent.fence;

import org.jspecify.annotations.NullMarked;

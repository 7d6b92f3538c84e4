/**
 * The rules that compute an application's next decision: which copies start, serve and stop. A copy is one component's
 * deployment in one cluster.
 */
@NullMarked
package io.qonnect.planner.copies;

import org.jspecify.annotations.NullMarked;

/** Choice of clusters for all components of an application at once, by the round-trip times between them. */
@NullMarked
package io.qonnect.planner.joint;

import org.jspecify.annotations.NullMarked;

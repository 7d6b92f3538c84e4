/** The baselines of roll-outs: the wishes that were last rolled out completely. */
@NullMarked
package io.qonnect.planner.baseline;

import org.jspecify.annotations.NullMarked;

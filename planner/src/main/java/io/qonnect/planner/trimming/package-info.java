/** Trimming of the decision log. */
@NullMarked
package io.qonnect.planner.trimming;

import org.jspecify.annotations.NullMarked;

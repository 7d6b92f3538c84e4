/** The draft of the next decision. The draft guards its state, and knows neither facts nor rules. */
@NullMarked
package io.qonnect.planner.copies.draft;

import org.jspecify.annotations.NullMarked;

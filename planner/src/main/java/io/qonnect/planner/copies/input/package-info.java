/** What a planning step starts from: the wish, the last decision, the scores, and what the clusters report. */
@NullMarked
package io.qonnect.planner.copies.input;

import org.jspecify.annotations.NullMarked;

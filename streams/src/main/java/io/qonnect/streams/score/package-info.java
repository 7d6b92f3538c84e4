/** Score: updates the score sheets of applications when their specs or cluster profiles change. */
@NullMarked
package io.qonnect.streams.score;

import org.jspecify.annotations.NullMarked;

/** The lists of the kinds that the agent treats specially, and the search for their operators. */
@NullMarked
package io.qonnect.agent.kinds;

import org.jspecify.annotations.NullMarked;

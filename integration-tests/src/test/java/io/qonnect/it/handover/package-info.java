/** The lead and the agents together, in memory, while objects pass between components. */
@NullMarked
package io.qonnect.it.handover;

import org.jspecify.annotations.NullMarked;

/** The leader's core: turns inputs into actions, and plans one application at a time. */
@NullMarked
package io.qonnect.planner.lead;

import org.jspecify.annotations.NullMarked;

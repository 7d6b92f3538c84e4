/** Turns decisions and changes of liveness into events for operators. */
@NullMarked
package io.qonnect.planner.lead.events;

import org.jspecify.annotations.NullMarked;

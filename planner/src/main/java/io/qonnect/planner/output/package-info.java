/** Determines which commands and placements to send, by comparing the effective decisions with the output topics. */
@NullMarked
package io.qonnect.planner.output;

import org.jspecify.annotations.NullMarked;

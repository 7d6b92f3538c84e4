/** The protocol of terms: barrier, gapless decisions, lease guard, and reasons for the end. */
@NullMarked
package io.qonnect.planner.leadership;

import org.jspecify.annotations.NullMarked;

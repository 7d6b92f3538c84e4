/** Rules that request a move for a missed service level, and record its outcome. */
@NullMarked
package io.qonnect.planner.copies.rules.servicelevel;

import org.jspecify.annotations.NullMarked;

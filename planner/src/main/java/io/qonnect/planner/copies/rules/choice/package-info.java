/** Rules that choose the cluster of each component. */
@NullMarked
package io.qonnect.planner.copies.rules.choice;

import org.jspecify.annotations.NullMarked;

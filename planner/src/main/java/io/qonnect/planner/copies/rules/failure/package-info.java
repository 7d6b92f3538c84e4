/** Rules that detect failed copies and limit the attempts. */
@NullMarked
package io.qonnect.planner.copies.rules.failure;

import org.jspecify.annotations.NullMarked;

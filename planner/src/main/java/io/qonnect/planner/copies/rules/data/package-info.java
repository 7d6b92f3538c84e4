/** Rules for volume claims, and for objects that pass from one component to another. */
@NullMarked
package io.qonnect.planner.copies.rules.data;

import org.jspecify.annotations.NullMarked;

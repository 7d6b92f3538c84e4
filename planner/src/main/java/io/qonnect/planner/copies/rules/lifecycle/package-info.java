/** Rules that start copies, let them serve, and retire them. */
@NullMarked
package io.qonnect.planner.copies.rules.lifecycle;

import org.jspecify.annotations.NullMarked;

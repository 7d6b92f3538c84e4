/** Rules that run the hooks of a chart once for each installation or upgrade. */
@NullMarked
package io.qonnect.planner.copies.rules.hooks;

import org.jspecify.annotations.NullMarked;

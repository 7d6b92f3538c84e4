/** Rendering of commands and placements from decisions, without I/O. */
@NullMarked
package io.qonnect.planner.render;

import org.jspecify.annotations.NullMarked;

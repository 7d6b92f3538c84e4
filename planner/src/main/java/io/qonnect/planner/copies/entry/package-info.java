/** Rules for the entry points through which users reach an application. */
@NullMarked
package io.qonnect.planner.copies.entry;

import org.jspecify.annotations.NullMarked;

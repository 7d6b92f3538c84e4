/** Rules for the entries through which users reach an application. */
@NullMarked
package io.qonnect.planner.copies.rules.entry;

import org.jspecify.annotations.NullMarked;

/** Rules for components that must never run twice. */
@NullMarked
package io.qonnect.planner.copies.rules.exclusive;

import org.jspecify.annotations.NullMarked;

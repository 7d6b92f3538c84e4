/** The rules for components that run in several clusters: their slots, their sites, and the waves in which they get a new version. */
@NullMarked
package io.qonnect.planner.copies.rules.spread;

import org.jspecify.annotations.NullMarked;

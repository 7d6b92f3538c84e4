/**
 * Facts about components and copies that several rules need, such as where a component's data is. These classes only
 * read the draft, and call no rule.
 */
@NullMarked
package io.qonnect.planner.copies.facts;

import org.jspecify.annotations.NullMarked;

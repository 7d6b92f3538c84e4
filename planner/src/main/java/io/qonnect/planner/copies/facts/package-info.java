/**
 * Answers about components and copies, such as where the data of a component is. These classes read the draft and never
 * change it.
 */
@NullMarked
package io.qonnect.planner.copies.facts;

import org.jspecify.annotations.NullMarked;

/** The rules that change the draft. A rule uses facts and the draft, and never another rule. */
@NullMarked
package io.qonnect.planner.copies.rules;

import org.jspecify.annotations.NullMarked;

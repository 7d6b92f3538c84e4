/** Planning of copies: the rules that turn one decision of an application into the next. */
@NullMarked
package io.qonnect.planner.copies;

import org.jspecify.annotations.NullMarked;

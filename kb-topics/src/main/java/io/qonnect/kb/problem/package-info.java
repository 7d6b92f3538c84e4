/** The problems of an input, with their error codes, and text that is safe to quote in them. */
@NullMarked
package io.qonnect.kb.problem;

import org.jspecify.annotations.NullMarked;

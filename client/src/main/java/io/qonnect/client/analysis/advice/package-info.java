/** Advice: what-if questions that the program asks by itself, and those answers that are worth acting on. */
@NullMarked
package io.qonnect.client.analysis.advice;

import org.jspecify.annotations.NullMarked;

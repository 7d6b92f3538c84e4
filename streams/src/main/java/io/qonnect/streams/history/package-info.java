/** Estimates what applications use, and writes totals and moves to {@code history}. */
@NullMarked
package io.qonnect.streams.history;

import org.jspecify.annotations.NullMarked;

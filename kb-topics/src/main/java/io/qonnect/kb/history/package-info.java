/** The records of the topic {@code history}: moves, and what applications used. */
@NullMarked
package io.qonnect.kb.history;

import org.jspecify.annotations.NullMarked;

/** The text that {@code get}, {@code describe}, {@code explain} and {@code doctor} print. */
@NullMarked
package io.qonnect.cli.page;

import org.jspecify.annotations.NullMarked;

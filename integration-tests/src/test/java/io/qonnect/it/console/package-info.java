/** The console in a browser. The tests that need a federation are in the package {@code federation}. */
@NullMarked
package io.qonnect.it.console;

import org.jspecify.annotations.NullMarked;

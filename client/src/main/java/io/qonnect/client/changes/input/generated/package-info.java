/** Finds the values that a chart generates, applies the options about them, and says what becomes of them. */
@NullMarked
package io.qonnect.client.changes.input.generated;

import org.jspecify.annotations.NullMarked;

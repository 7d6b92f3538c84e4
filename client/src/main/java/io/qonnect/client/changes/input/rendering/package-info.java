/** Runs the programs that render manifests. */
@NullMarked
package io.qonnect.client.changes.input.rendering;

import org.jspecify.annotations.NullMarked;

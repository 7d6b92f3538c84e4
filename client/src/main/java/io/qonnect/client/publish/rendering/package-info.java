/** Runs the programs that render manifests. */
@NullMarked
package io.qonnect.client.publish.rendering;

import org.jspecify.annotations.NullMarked;

/** Renders Helm charts with the installed {@code helm}. */
@NullMarked
package io.qonnect.client.changes.input.helm;

import org.jspecify.annotations.NullMarked;

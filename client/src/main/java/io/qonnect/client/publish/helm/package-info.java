/** Renders Helm charts with the installed {@code helm}. */
@NullMarked
package io.qonnect.client.publish.helm;

import org.jspecify.annotations.NullMarked;

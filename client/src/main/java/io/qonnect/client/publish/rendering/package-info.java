/** Renders charts and Kustomizations to manifests with the user's {@code helm} and {@code kubectl}. */
@NullMarked
package io.qonnect.client.publish.rendering;

import org.jspecify.annotations.NullMarked;

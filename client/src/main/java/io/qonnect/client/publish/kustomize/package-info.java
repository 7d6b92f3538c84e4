/** Renders Kustomizations with the installed {@code kubectl}. */
@NullMarked
package io.qonnect.client.publish.kustomize;

import org.jspecify.annotations.NullMarked;

/** Renders Kustomizations with the installed {@code kubectl}. */
@NullMarked
package io.qonnect.client.changes.input.kustomize;

import org.jspecify.annotations.NullMarked;

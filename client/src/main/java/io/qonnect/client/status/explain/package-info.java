/** Explains why a component runs where it does. */
@NullMarked
package io.qonnect.client.status.explain;

import org.jspecify.annotations.NullMarked;

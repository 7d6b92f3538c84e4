/** Selects applications and clusters by their labels. */
@NullMarked
package io.qonnect.client.select;

import org.jspecify.annotations.NullMarked;

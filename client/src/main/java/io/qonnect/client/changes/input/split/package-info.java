/** Divides rendered objects among the components of an application. */
@NullMarked
package io.qonnect.client.changes.input.split;

import org.jspecify.annotations.NullMarked;

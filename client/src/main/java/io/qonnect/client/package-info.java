/** A library that reads a federation and publishes to it. It returns values and typed errors, and prints nothing. */
@NullMarked
package io.qonnect.client;

import org.jspecify.annotations.NullMarked;

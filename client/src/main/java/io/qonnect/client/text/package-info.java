/** Formats names, times and documents for people. */
@NullMarked
package io.qonnect.client.text;

import org.jspecify.annotations.NullMarked;

/** Finds what a user should know about a valid change. */
@NullMarked
package io.qonnect.client.changes.warning;

import org.jspecify.annotations.NullMarked;

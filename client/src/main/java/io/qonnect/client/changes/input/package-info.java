/** Converts files to the record that is published, and an accepted application version back to a document. */
@NullMarked
package io.qonnect.client.changes.input;

import org.jspecify.annotations.NullMarked;

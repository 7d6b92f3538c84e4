/** Seals the Secrets of documents and files with the public key of a federation. Nothing here opens a value. */
@NullMarked
package io.qonnect.client.changes.seal;

import org.jspecify.annotations.NullMarked;

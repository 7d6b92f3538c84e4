/** Creating, rotating and copying the private keys of a federation. */
@NullMarked
package io.qonnect.client.keys;

import org.jspecify.annotations.NullMarked;

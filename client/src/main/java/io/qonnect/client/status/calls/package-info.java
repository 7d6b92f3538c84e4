/** Says which calls between components work, and why others fail. */
@NullMarked
package io.qonnect.client.status.calls;

import org.jspecify.annotations.NullMarked;

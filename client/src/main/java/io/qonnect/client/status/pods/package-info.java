/** Derives what users see of a component below its copies: objects, pods, addresses, and the way to the pods' logs. */
@NullMarked
package io.qonnect.client.status.pods;

import org.jspecify.annotations.NullMarked;

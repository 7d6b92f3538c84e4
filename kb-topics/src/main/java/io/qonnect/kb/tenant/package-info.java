/** A tenant: a namespace with limits on clusters, host names and requests. */
@NullMarked
package io.qonnect.kb.tenant;

import org.jspecify.annotations.NullMarked;

/** The Kubernetes Secret in which the charts expect the keys. */
@NullMarked
package io.qonnect.client.keys.kubernetes;

import org.jspecify.annotations.NullMarked;

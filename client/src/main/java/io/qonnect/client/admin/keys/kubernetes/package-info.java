/** The Kubernetes Secret in which the charts expect the keys. */
@NullMarked
package io.qonnect.client.admin.keys.kubernetes;

import org.jspecify.annotations.NullMarked;

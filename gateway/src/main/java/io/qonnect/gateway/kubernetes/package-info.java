/** Users and their rights as a Kubernetes API server knows them. */
@NullMarked
package io.qonnect.gateway.kubernetes;

import org.jspecify.annotations.NullMarked;

/** Reaches clusters through the user's kubectl and Helm, which know every kind of kubeconfig and login. */
@NullMarked
package io.qonnect.client.kubectl;

import org.jspecify.annotations.NullMarked;

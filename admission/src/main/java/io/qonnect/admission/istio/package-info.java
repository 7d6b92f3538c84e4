/** Finds the host names and destinations of Istio's routing objects. */
@NullMarked
package io.qonnect.admission.istio;

import org.jspecify.annotations.NullMarked;

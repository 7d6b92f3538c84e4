/** Tests of the Kubernetes schema and of the code that uses it. */
@NullMarked
package io.qonnect.admission.kubernetes;

import org.jspecify.annotations.NullMarked;

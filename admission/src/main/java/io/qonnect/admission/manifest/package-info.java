/** Reads and checks the Kubernetes objects of a component. */
@NullMarked
package io.qonnect.admission.manifest;

import org.jspecify.annotations.NullMarked;

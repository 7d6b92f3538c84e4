/** The schema of Kubernetes' built-in kinds, and the classes that use this schema to check and convert manifests. */
@NullMarked
package io.qonnect.admission.kubernetes;

import org.jspecify.annotations.NullMarked;

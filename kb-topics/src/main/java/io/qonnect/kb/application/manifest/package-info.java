/** Reads facts out of Kubernetes manifests, such as the configuration that a pod refers to. */
@NullMarked
package io.qonnect.kb.application.manifest;

import org.jspecify.annotations.NullMarked;

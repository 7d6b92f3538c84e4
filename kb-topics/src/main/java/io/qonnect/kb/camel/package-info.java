/** Manifests of Camel K are read and completed here, for the reader of applications, the lead and the agent. */
@NullMarked
package io.qonnect.kb.camel;

import org.jspecify.annotations.NullMarked;

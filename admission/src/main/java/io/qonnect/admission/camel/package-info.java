/** Reads the traits of Camel K's integrations, which stand in for a pod template. */
@NullMarked
package io.qonnect.admission.camel;

import org.jspecify.annotations.NullMarked;

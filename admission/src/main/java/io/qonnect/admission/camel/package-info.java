/** Reads the traits of Camel K's integrations, which stand in for a pod template and for the objects that they make. */
@NullMarked
package io.qonnect.admission.camel;

import org.jspecify.annotations.NullMarked;

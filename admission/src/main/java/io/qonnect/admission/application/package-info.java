/** Reads applications: returns the normalised form, or all problems. */
@NullMarked
package io.qonnect.admission.application;

import org.jspecify.annotations.NullMarked;

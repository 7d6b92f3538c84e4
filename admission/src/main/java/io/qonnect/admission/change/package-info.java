/**
 * Effects of a changed specification on existing objects. Used by agents, the validation of applications and dry runs.
 */
@NullMarked
package io.qonnect.admission.change;

import org.jspecify.annotations.NullMarked;

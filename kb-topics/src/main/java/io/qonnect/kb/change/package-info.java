/**
 * Effects of a changed specification on existing objects. Used by agents, the validation of applications and dry runs.
 */
@NullMarked
package io.qonnect.kb.change;

import org.jspecify.annotations.NullMarked;

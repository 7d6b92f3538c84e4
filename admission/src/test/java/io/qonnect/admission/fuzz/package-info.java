/** Tests of every decoder with random bytes: seeded mutations, a stored corpus, and coverage-guided fuzzing. */
@NullMarked
package io.qonnect.admission.fuzz;

import org.jspecify.annotations.NullMarked;

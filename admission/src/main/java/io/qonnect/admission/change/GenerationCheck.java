package io.qonnect.admission.change;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Optimistic locking: checks that an application still has the generation that an update expects. The result depends
 * only on the last wish that was accepted before the record. Reading the record again after a restart therefore gives
 * the same result.
 */
public final class GenerationCheck {
    private GenerationCheck() {}

    /**
     * Returns why a record must not replace the current wish; empty = the record may replace it.
     *
     * @param expected the generation that the record expects; null = the record has no condition
     * @param inForce the current version; null = the application has no version
     */
    public static Optional<Problem> problem(
            @Nullable ExpectedGeneration expected, AppKey application, @Nullable CurrentVersion inForce) {
        Long generation = inForce == null ? null : inForce.generation();
        boolean exists = inForce != null && !inForce.deleted();
        if (expected == null || expected.isMetBy(generation, exists)) {
            return Optional.empty();
        }
        if (!expected.isValid()) {
            return Optional.of(Problem.atPath(
                    ErrorCodes.VALUE,
                    ChangeHeaders.EXPECTED_GENERATION,
                    "is " + SafeText.quoted(expected.text()),
                    "the header must be a generation, none or any",
                    "Write the generation that the record replaces, or leave the header out"));
        }
        return Optional.of(Problem.ofDocument(
                ErrorCodes.GENERATION_CONFLICT,
                expected.conflict(application, generation, exists),
                "a change must not replace a version that its author has not seen",
                "Look at what is in force, and make the change again"));
    }
}

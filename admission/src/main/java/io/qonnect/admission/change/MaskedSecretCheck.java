package io.qonnect.admission.change;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.seal.SealedValue;
import java.util.List;
import java.util.Optional;

/** Refuses a version that would overwrite the value of a Secret with the mask that is shown in its place. */
final class MaskedSecretCheck {
    private MaskedSecretCheck() {}

    /**
     * Returns a problem for each Secret with a mask as a value. A mask that the current version has already overwrites
     * nothing, and an earlier release may have accepted it.
     */
    static List<Problem> problems(ApplicationSpec spec, Optional<CurrentVersion> current) {
        List<SecretValue> masks = masks(spec);
        if (masks.isEmpty()) {
            return List.of();
        }
        List<SecretValue> known = current.flatMap(
                        version -> version.wish().get().wanted())
                .map(MaskedSecretCheck::masks)
                .orElse(List.of());
        return masks.stream()
                .filter(mask -> known.stream()
                        .noneMatch(old -> old.secret().equals(mask.secret())
                                && old.field().equals(mask.field())))
                .map(SecretValue::secret)
                .distinct()
                .map(secret -> Problem.atPath(
                        ErrorCodes.MASKED_SECRET,
                        "Secret " + SafeText.quoted(secret),
                        "has " + SecretValue.MASK + " as a value",
                        "that mask only stands for a hidden value",
                        "Write the real value"))
                .toList();
    }

    private static List<SecretValue> masks(ApplicationSpec spec) {
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream())
                .flatMap(manifest -> SecretValue.allIn(manifest).stream())
                .filter(value -> value.isMask() || isSealedMask(value))
                .toList();
    }

    /** Whether a sealed value holds a mask, which Intake notes among its references. */
    private static boolean isSealedMask(SecretValue value) {
        return value.section().equals("data")
                && SealedValue.of(value.content())
                        .filter(found -> found.references().contains(SecretValue.MASK))
                        .isPresent();
    }
}

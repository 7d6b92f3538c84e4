package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads {@code spec.claims}, where a user says which claims do not tie their components to a cluster. */
final class ClaimPolicyReader {
    private static final Pattern NAME = Pattern.compile("\\*|[a-z0-9][-a-z0-9.]{0,252}\\*?");

    private ClaimPolicyReader() {}

    static Map<String, ClaimPolicy> read(LocatedValue spec, ValueChecks checks) {
        Map<String, ClaimPolicy> choices = new TreeMap<>();
        for (ClaimPolicy policy : ClaimPolicy.values()) {
            choices.put(policy.name(), policy);
        }
        Map<String, ClaimPolicy> policies = new TreeMap<>();
        spec.field("claims").filter(checks::isObject).stream()
                .flatMap(claims -> claims.fields().stream())
                .forEach(claim -> {
                    if (!NAME.matcher(claim.key()).matches()) {
                        checks.add(claim.problem(
                                ErrorCodes.NAME,
                                "is not the name of a PVC",
                                "a name has a-z, 0-9, '-' and '.', and may end in '*'",
                                "Write the name of the PersistentVolumeClaim, or its beginning and '*'"));
                    }
                    checks.oneOf(claim, choices).ifPresent(policy -> policies.put(claim.key(), policy));
                });
        return policies;
    }
}

package io.qonnect.admission.change;

import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;

/**
 * The checks that a change must pass once its document has been read. Intake, the command line, the API, the hub and
 * dry runs all run this list, through {@link ChangeAdmission}.
 */
public enum ChangeCheck {
    MaskedSecrets(ErrorCodes.MASKED_SECRET),
    ObjectOwners(ErrorCodes.OBJECT_OWNED),
    SpreadHandovers(ErrorCodes.CANNOT_BE_SPREAD),
    DataHandovers(ErrorCodes.CANNOT_MOVE_DATA),
    TenantLimits(ErrorCodes.TENANT_CLUSTER, ErrorCodes.TENANT_QUOTA, ErrorCodes.TENANT_HOST, ErrorCodes.TENANT_OBJECT),
    ApplicationOwner(ErrorCodes.APPLICATION_OWNED),
    Generation(ErrorCodes.GENERATION_CONFLICT);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> codes;

    ChangeCheck(String... codes) {
        this.codes = List.of(codes);
    }

    /** Returns the error codes with which the check refuses a change. */
    public List<String> codes() {
        return codes;
    }

    /**
     * Whether the check looks at who writes and when, and not at what is written. Such a check runs only if all checks
     * before it have passed.
     */
    public boolean isAboutWriter() {
        return this == ApplicationOwner || this == Generation;
    }
}

package io.qonnect.admission.tenant;

import io.qonnect.admission.tenant.TenantViolation.Use;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.tenant.Tenant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How much of each use an application may have although its tenant does not allow the use. */
public final class KeptUses {
    public static final KeptUses NONE = new KeptUses(Map.of());

    private final Map<Use, Long> amounts;

    private KeptUses(Map<Use, Long> amounts) {
        this.amounts = amounts;
    }

    /** Returns all uses of a version that runs. */
    public static KeptUses ofRunning(Tenant tenant, ApplicationSpec spec) {
        return of(TenantCheck.violations(tenant, spec));
    }

    static KeptUses of(List<TenantViolation> violations) {
        Map<Use, Long> amounts = new HashMap<>();
        violations.forEach(violation -> amounts.merge(violation.use(), violation.amount(), KeptUses::sum));
        return new KeptUses(amounts);
    }

    /** Returns the uses of both together, as when an application takes the objects of another. */
    public KeptUses plus(KeptUses other) {
        Map<Use, Long> all = new HashMap<>(amounts);
        other.amounts.forEach((use, amount) -> all.merge(use, amount, KeptUses::sum));
        return new KeptUses(all);
    }

    /** Returns what these uses have above the others. */
    public KeptUses minus(KeptUses other) {
        Map<Use, Long> rest = new HashMap<>(amounts);
        rest.replaceAll((use, amount) -> amount - other.amount(use));
        rest.values().removeIf(amount -> amount <= 0);
        return new KeptUses(rest);
    }

    /** Returns the larger amount of each use. Versions replace each other, so their uses do not add up. */
    public KeptUses maxWith(KeptUses other) {
        return plus(other.minus(this));
    }

    boolean has(Use use) {
        return amounts.containsKey(use);
    }

    /** Returns the problems of those violations whose use a version has more of than it may keep. */
    public List<Problem> problemsBeyond(List<TenantViolation> violations) {
        KeptUses excess = of(violations).minus(this);
        return violations.stream()
                .filter(violation -> excess.has(violation.use()))
                .map(violation -> has(violation.use()) ? withKeptAmount(violation.problem()) : violation.problem())
                .toList();
    }

    private static Problem withKeptAmount(Problem problem) {
        return problem.withAllowed(
                problem.allowed() + ". The application keeps as much of this as it has had, and gets no more");
    }

    private long amount(Use use) {
        return amounts.getOrDefault(use, 0L);
    }

    private static long sum(long one, long other) {
        return one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }
}

package io.qonnect.admission.tenant;

import io.qonnect.demand.ObjectDemand;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.tenant.Tenant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks what the applications of a namespace can ask for after a change against the quota of their tenant. */
public final class QuotaCheck {
    private final Tenant tenant;
    private final List<ApplicationUsage> before;
    private final List<ApplicationUsage> others;
    private final ApplicationUsage changed;
    private final QuotaUsage after;

    /**
     * Creates the check of one change.
     *
     * @param before all applications of the namespace before the change
     * @param others the applications other than the changed one, after the change
     */
    public QuotaCheck(
            Tenant tenant, List<ApplicationUsage> before, List<ApplicationUsage> others, ApplicationUsage changed) {
        this.tenant = tenant;
        this.before = List.copyOf(before);
        this.others = List.copyOf(others);
        this.changed = changed;
        this.after = ApplicationUsage.total(othersAnd(changed));
    }

    /** Returns the limits that the tenant has and keeps with the change, for {@link Wish#withinQuota}. */
    public List<String> limitsKept() {
        return Stream.of(QuotaResource.values())
                .filter(resource -> resource.limit(tenant).isPresent() && !resource.isExceeded(tenant, after))
                .map(QuotaResource::field)
                .toList();
    }

    /**
     * Returns a problem for each limit that the change exceeds. A tenant above a limit may still make a change that
     * does not raise its total.
     *
     * @param earlier the versions of the application that it may return to
     */
    public List<Problem> problems(List<Wish> earlier) {
        QuotaUsage totalBefore = ApplicationUsage.total(before);
        return Stream.of(QuotaResource.values())
                .filter(rises(totalBefore, after))
                .filter(resource -> !mayReturn(resource, earlier))
                .map(this::problem)
                .toList();
    }

    /**
     * Whether the application only returns to what an earlier version could ask for. That version must never have been
     * counted within this limit: otherwise applications could take turns in the quota, and then all return at once.
     * What placement counts must still fit.
     */
    private boolean mayReturn(QuotaResource resource, List<Wish> earlier) {
        return !rises(ApplicationUsage.totalPlaced(before), ApplicationUsage.totalPlaced(othersAnd(changed)))
                        .test(resource)
                && earlier.stream()
                        .filter(version -> !version.withinQuota().contains(resource.field()))
                        .map(version -> ApplicationUsage.total(othersAnd(ApplicationUsage.of(version))))
                        .anyMatch(then -> resource.amount(after) <= resource.amount(then));
    }

    private Predicate<QuotaResource> rises(QuotaUsage from, QuotaUsage to) {
        return resource -> resource.isExceeded(tenant, to) && resource.amount(to) > resource.amount(from);
    }

    private List<ApplicationUsage> othersAnd(ApplicationUsage one) {
        return Stream.concat(others.stream(), Stream.of(one)).toList();
    }

    private Problem problem(QuotaResource resource) {
        return Problem.atPath(
                ErrorCodes.TENANT_QUOTA,
                "spec.components",
                "brings the tenant " + tenant.namespace() + " to " + resource.phrase(resource.amount(after)),
                "its quota is " + resource.text(resource.limit(tenant).orElseThrow()),
                largestShare(resource) + "Request less, or ask an operator for more");
    }

    /** Names the object that counts most, if it has several pods or copies, because their number may be far from its replicas. */
    private String largestShare(QuotaResource resource) {
        return changed.demand().components().values().stream()
                .flatMap(List::stream)
                .filter(object -> resource.amount(QuotaUsage.of(object.total())) > 0)
                .max(Comparator.comparingLong(object -> resource.amount(QuotaUsage.of(object.total()))))
                .map(QuotaCheck::explainCount)
                .orElse("");
    }

    private static String explainCount(ObjectDemand object) {
        String clusters = object.clusters() > 1 ? " in each of " + object.clusters() + " clusters" : "";
        if (object.pods() <= 1) {
            return clusters.isEmpty() ? "" : TenantCheck.title(object) + " counts" + clusters + ". ";
        }
        return TenantCheck.title(object) + " counts with " + object.pods() + " pods" + clusters
                + ", the most that it can run at a time"
                + (object.kind().equals("CronJob") ? " unless its concurrencyPolicy forbids overlaps. " : ". ");
    }
}

package io.qonnect.admission.change;

import io.qonnect.admission.tenant.ApplicationUsage;
import io.qonnect.admission.tenant.EarlierVersions;
import io.qonnect.admission.tenant.KeptUses;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.admission.tenant.QuotaCheck;
import io.qonnect.admission.tenant.TenantCheck;
import io.qonnect.admission.tenant.TenantViolation;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks a new version against the limits of its tenant. The application keeps what it runs with, what is handed over
 * to it, and what {@link EarlierVersions} lets it return to.
 */
final class TenantAdmission {
    private final Tenant tenant;
    private final ChangeRequest request;
    private final ApplicationSpec written;
    private final NamespaceState namespace;
    private final ObjectHandover handover;
    private final QuotaCheck quota;

    /** Creates the check of a request that publishes. */
    TenantAdmission(Tenant tenant, ChangeRequest request, NamespaceState namespace, ObjectHandover handover) {
        this.tenant = tenant;
        this.request = request;
        this.written = Objects.requireNonNull(request.spec());
        this.namespace = namespace;
        this.handover = handover;
        // what a giver loses is freed in the same step, so a renamed application counts once
        this.quota = new QuotaCheck(
                tenant,
                namespace.versions().stream()
                        .map(version -> version.usage().get())
                        .toList(),
                namespace.versions().stream()
                        .filter(version -> !version.key().equals(request.key()))
                        .map(handover::usageAfter)
                        .toList(),
                ApplicationUsage.of(new ClusterLimit(tenant.clusters()).applyTo(written)));
    }

    /** Returns the value of {@link Wish#withinQuota} for the new version. */
    List<String> limitsKept() {
        return quota.limitsKept();
    }

    /**
     * Returns why the tenant must not publish the version; empty = it may.
     *
     * @param asked the version that would be stored
     */
    List<Problem> problems(Wish asked, KeptVersions kept) {
        return Stream.concat(TenantCheck.clusterProblems(tenant, written).stream(), problemsOfUse(asked, kept).stream())
                .distinct()
                .toList();
    }

    private List<Problem> problemsOfUse(Wish asked, KeptVersions kept) {
        Optional<CurrentVersion> current = namespace.version(request.key().name());
        boolean restores = request.headers().restoredTo() != null;
        if (restores && current.isEmpty()) {
            // Kafka has lost the application, which has run on meanwhile
            return List.of();
        }
        List<TenantViolation> violations = TenantCheck.violations(tenant, written);
        KeptUses running = violations.isEmpty() ? KeptUses.NONE : runningUses();
        List<Problem> problems = problems(violations, running, EarlierVersions.NONE);
        if (problems.isEmpty() || current.isEmpty()) {
            return problems;
        }
        if (restores) {
            return problems(violations, running, EarlierVersions.ofBackup(tenant, asked));
        }
        try {
            return problems(
                    violations,
                    running,
                    EarlierVersions.of(tenant, current.get().wish().get(), kept.of(request.key())));
        } catch (KeptVersions.Unreadable unreadable) {
            return problems.stream()
                    .map(problem -> problem.withFix(problem.fix()
                            + ". If a kept version has this, publish again: the kept versions could not be read"))
                    .toList();
        }
    }

    private List<Problem> problems(List<TenantViolation> violations, KeptUses running, EarlierVersions earlier) {
        return Stream.concat(
                        running.maxWith(earlier.uses()).problemsBeyond(violations).stream(),
                        quota.problems(earlier.forQuota()).stream())
                .toList();
    }

    /** Returns the uses of the current version, and those that the givers lose to the new version. */
    private KeptUses runningUses() {
        return handover.givers().stream()
                .map(rest -> currentUses(rest.application().name()).minus(usesOf(rest)))
                .reduce(currentUses(request.key().name()), KeptUses::plus);
    }

    private KeptUses currentUses(String application) {
        return namespace
                .version(application)
                .map(version -> usesOf(version.wish().get()))
                .orElse(KeptUses.NONE);
    }

    private KeptUses usesOf(Wish wish) {
        return wish.wanted().map(spec -> KeptUses.ofRunning(tenant, spec)).orElse(KeptUses.NONE);
    }
}

package io.qonnect.admission.change;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.SealedSpecComparison;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a change of an application is accepted, and which versions result. Intake's decision is the one that
 * counts. Every other caller predicts it, from the records that it has read.
 */
public final class ChangeAdmission {
    private final ChangeRequest request;
    private final AppKey key;

    private final Optional<CurrentVersion> current;
    private final ObjectHandover handover;
    private final Optional<TenantAdmission> limits;
    private final KeptVersions kept;
    private final Wish wish;

    private ChangeAdmission(
            ChangeRequest request,
            NamespaceState namespace,
            Function<String, Optional<Tenant>> tenants,
            KeptVersions kept,
            long offset,
            @Nullable Instant at) {
        this.request = request;
        this.key = request.key();
        Optional<Tenant> tenant = tenants.apply(key.namespace());
        this.kept = kept;
        this.current = namespace.version(key.name());
        Wish asked = wish(request, tenant, current, offset, at)
                .published(request.headers().author(), at)
                .withRollback(request.headers().rollback())
                .withAtOnce(request.headers().atOnce());
        this.handover = new ObjectHandover(asked, request, namespace);
        this.limits = tenant.filter(any -> request.spec() != null)
                .map(own -> new TenantAdmission(own, request, namespace, handover));
        this.wish = new CallConsent(request, namespace, kept)
                .mark(asked, name -> tenants.apply(name).isPresent(), handover.givers())
                .withTransfers(handover.transfers())
                .withWithinQuota(limits.map(TenantAdmission::limitsKept).orElse(asked.withinQuota()));
    }

    /**
     * Runs every {@link ChangeCheck} on a change. A change that may repeat the current version, because they differ at most in sealed values, gets the benefit of the doubt.
     *
     * @param namespace the state of the application's namespace, which is not changed
     * @param tenants returns the tenant of any namespace
     * @param offset the offset of the change in {@code specs}
     * @param at when Kafka appended the change; null = not known
     */
    public static AdmissionResult decide(
            ChangeRequest request,
            NamespaceState namespace,
            Function<String, Optional<Tenant>> tenants,
            KeptVersions kept,
            long offset,
            @Nullable Instant at) {
        return new ChangeAdmission(request, namespace, tenants, kept, offset, at).decide(true);
    }

    /** Decides as Intake does, which has brought the values of the request into the form of the stored ones. */
    public static AdmissionResult decideFinally(
            ChangeRequest request,
            NamespaceState namespace,
            Function<String, Optional<Tenant>> tenants,
            KeptVersions kept,
            long offset,
            @Nullable Instant at) {
        return new ChangeAdmission(request, namespace, tenants, kept, offset, at).decide(false);
    }

    /** Decides on a change as if no other namespace had a tenant. Those tenants never cause a refusal. */
    public static AdmissionResult decide(
            ChangeRequest request,
            NamespaceState namespace,
            Optional<Tenant> tenant,
            KeptVersions kept,
            long offset,
            @Nullable Instant at) {
        return decide(
                request,
                namespace,
                name -> tenant.filter(own -> name.equals(request.key().namespace())),
                kept,
                offset,
                at);
    }

    /** Decides on a change for which kept versions do not matter: that of a new application, a restore, or one without a tenant. */
    public static AdmissionResult decide(
            ChangeRequest request,
            NamespaceState namespace,
            Optional<Tenant> tenant,
            long offset,
            @Nullable Instant at) {
        return decide(request, namespace, tenant, KeptVersions.NONE, offset, at);
    }

    private static Wish wish(
            ChangeRequest request,
            Optional<Tenant> tenant,
            Optional<CurrentVersion> current,
            long offset,
            @Nullable Instant at) {
        AppKey key = request.key();
        ApplicationSpec spec = request.spec() == null || at == null
                ? request.spec()
                : request.spec().publishedAt(at);
        if (spec != null) {
            List<String> restoredTo = request.headers().restoredTo();
            Application written = new Application(
                    key, restoredTo == null || tenant.isPresent() ? spec : new ClusterLimit(restoredTo).applyTo(spec));
            return tenant.map(limits -> limits.restrictToClusters(written))
                    .orElse(written)
                    .wish(offset)
                    .ownedBy(request.headers().owner());
        }
        if (request.kind() == ChangeRequest.Kind.Release && current.isPresent()) {
            Wish kept = current.get().wish().get();
            return Wish.builder(key, offset, kept.hash())
                    .deleted(kept.deleted())
                    .spec(kept.spec())
                    .withinQuota(kept.withinQuota())
                    .build();
        }
        return Wish.builder(key, offset, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .orphan(request.kind() == ChangeRequest.Kind.Orphan)
                .build()
                .ownedBy(request.headers().owner());
    }

    private AdmissionResult decide(boolean predicts) {
        Optional<String> ignored = whyIgnored();
        if (ignored.isPresent()) {
            return new AdmissionResult(wish, List.of(), List.of(), ignored.get());
        }
        Optional<Wish> sameContent = current.filter(
                        version -> version.hash().equals(wish.hash()) || (predicts && mayHaveSameContent(version)))
                .map(version -> version.wish().get());
        Optional<Wish> repeated = sameContent.filter(stored -> isUnchanged(stored.withHash(wish.hash())));
        boolean unchanged =
                repeated.filter(stored -> stored.hash().equals(wish.hash())).isPresent();
        List<Problem> problems = new ArrayList<>();
        for (ChangeCheck check : ChangeCheck.values()) {
            if (problems.isEmpty() || !check.isAboutWriter()) {
                problems.addAll(run(check, sameContent.isPresent(), repeated.isPresent()));
            }
        }
        return new AdmissionResult(
                wish,
                handover.givers(),
                problems.subList(0, Math.min(problems.size(), ProblemCollector.MAX_PROBLEMS)),
                unchanged ? key + (wish.deleted() ? " is deleted already." : " is unchanged.") : null);
    }

    /** Whether the new version equals the stored one. The same document frees its calls once the tenants are gone. */
    private boolean isUnchanged(Wish stored) {
        return isSameVersion(stored, wish)
                && stored.wanted()
                        .map(ApplicationSpec::callsNeedingConsent)
                        .equals(wish.wanted().map(ApplicationSpec::callsNeedingConsent));
    }

    private boolean mayHaveSameContent(CurrentVersion version) {
        return wish.wanted()
                .flatMap(asked ->
                        version.wish().get().wanted().filter(stored -> SealedSpecComparison.mayBeSame(stored, asked)))
                .isPresent();
    }

    private List<Problem> run(ChangeCheck check, boolean sameContent, boolean unchanged) {
        ChangeHeaders headers = request.headers();
        Optional<ApplicationSpec> spec = Optional.ofNullable(request.spec());
        return switch (check) {
            // a backup has real values, so a mask in it is the value that was in force
            case MaskedSecrets ->
                spec.filter(any -> headers.restoredTo() == null)
                        .map(written -> MaskedSecretCheck.problems(written, current))
                        .orElse(List.of());
            case ObjectOwners -> handover.problems();
            case SpreadHandovers -> compare(SpreadHandoverCheck::problems);
            case DataHandovers ->
                Stream.concat(
                                compare(DataHandoverCheck::problems).stream(),
                                compare(DataRemovalCheck::problems).stream())
                        .toList();
            // content that is in force, or whose hand-over has begun, has passed the limits before
            case TenantLimits ->
                limits.filter(any -> !sameContent && !handover.hasBegun())
                        .map(own -> own.problems(wish, kept))
                        .orElse(List.of());
            case ApplicationOwner ->
                ApplicationOwnershipCheck.conflict(
                                key, current.map(CurrentVersion::owner).orElse(null), headers)
                        .stream()
                        .toList();
            // a client that repeats a successful change gets "unchanged" and no conflict
            case Generation ->
                unchanged
                        ? List.of()
                        : GenerationCheck.problem(headers.expected(), key, current.orElse(null)).stream()
                                .toList();
        };
    }

    /** Runs a check on the version in force and the new one, if there are both. */
    private List<Problem> compare(BiFunction<ApplicationSpec, ApplicationSpec, List<Problem>> check) {
        return Optional.ofNullable(request.spec())
                .flatMap(
                        after -> current.flatMap(version -> version.wish().get().wanted())
                                .map(before -> check.apply(before, after)))
                .orElse(List.of());
    }

    /**
     * Returns why a deletion or a release does not apply. An owner sends these without knowing the outcome of its
     * earlier records.
     */
    private Optional<String> whyIgnored() {
        if (request.kind() == ChangeRequest.Kind.Publish) {
            return Optional.empty();
        }
        String writer = request.headers().owner();
        boolean owns = writer != null && current.map(CurrentVersion::owner).equals(Optional.of(writer));
        if (request.kind() == ChangeRequest.Kind.Release) {
            return owns
                    ? Optional.empty()
                    : Optional.of(key + " does not belong to the writer, so there is nothing to release.");
        }
        if (current.isEmpty()) {
            return Optional.of(key + " is not there, so there is nothing to delete.");
        }
        return writer == null || owns || current.get().deleted()
                ? Optional.empty()
                : Optional.of(key + " stays, because it does not belong to its deleted resource in " + writer + ".");
    }

    /**
     * Whether accepting {@code next} would change nothing. The hash leaves out what earlier releases did not store, so
     * an equal hash is not enough.
     */
    public static boolean isSameVersion(Wish stored, Wish next) {
        ApplicationSpec before = stored.spec();
        ApplicationSpec after = next.spec();
        if (before == null || after == null) {
            return stored.deleted() && next.deleted();
        }
        return stored.hash().equals(next.hash())
                && before.hasSameMetadata(after)
                && !(before.leavesMeshObjects() && !after.leavesMeshObjects())
                && Objects.equals(stored.owner(), next.owner())
                && OwnerRelease.isReleased(stored) == OwnerRelease.isReleased(next)
                && (before.followsUse()
                        ? affinities(before).equals(affinities(after))
                        : !(after.followsUse() && before.dependsOnUse()));
    }

    private static List<ClusterAffinity> affinities(ApplicationSpec spec) {
        return spec.components().stream().map(ComponentSpec::affinity).toList();
    }
}

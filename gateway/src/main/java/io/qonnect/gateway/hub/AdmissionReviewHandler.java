package io.qonnect.gateway.hub;

import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.admission.change.NamespaceState;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.admission.tenant.TenantOwnershipCheck;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ApplicationChangeService;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.gateway.api.GatewayFederation;
import io.qonnect.gateway.hub.AdmissionReview.Verdict;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.tenant.Tenant;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides for the API server whether an Application or Tenant resource may be stored, with Intake's checks on the
 * federation as the gateway knows it. Callers of the webhook are not authenticated, so an answer names no limit, no other
 * application and no other tenant. Thread safe.
 */
public final class AdmissionReviewHandler {
    /**
     * The tools whose dry run is a step of applying. Flux applies nothing of a commit if one object fails its dry run, not
     * even the Tenant that would allow the object.
     */
    private static final Set<String> APPLIERS = Set.of("kustomize-controller", "helm-controller", "argocd-controller");

    private static final String SEE_STATUS = "Once the resource is stored, its status says more";

    private static final String CLEAR_WARNING =
            "A Secret has clear values, which every reader of this resource sees. Seal them with `qonnect seal`.";

    private static final Problem CLEAR_VALUES = Problem.atPath(
            ErrorCodes.CLEAR_SECRET,
            "spec",
            "has a Secret with clear values",
            "this federation accepts only sealed ones",
            "Seal the file with `qonnect seal`, and change the values if Git has them in clear");

    private final String owner;
    private final FederationModel model;
    private final GatewayFederation federation;

    /**
     * Creates a handler.
     *
     * @param owner the name under which the hub owns applications and tenants
     */
    public AdmissionReviewHandler(String owner, GatewayFederation federation) {
        this.owner = owner;
        this.model = federation.model();
        this.federation = federation;
    }

    /** Returns the reply to an AdmissionReview of {@code admission.k8s.io/v1}. */
    public byte[] answer(byte[] body) throws IOException {
        AdmissionReview review = AdmissionReview.parse(body);
        boolean isTenant = review.kind().equals(TenantDocumentCodec.KIND);
        HubResource old = review.old();
        if (isTenant && review.resource() == null && old != null) {
            return review.reply(new Verdict(true, deletionWarnings(old)));
        }
        boolean isCheck = review.dryRun() && !APPLIERS.contains(review.fieldManager());
        return review.reply(review.changed()
                .map(resource -> isTenant ? tenant(resource, isCheck) : application(resource, old, isCheck))
                .orElse(Verdict.ALLOWED));
    }

    /**
     * Judges an application. A resource that is refused only for the state of the federation is stored with warnings, so that it is
     * published once that state changes.
     *
     * @param isCheck whether the request only asks what would happen, as for a pull request. Such a refusal then fails it
     */
    private Verdict application(HubResource resource, @Nullable HubResource old, boolean isCheck) {
        ChangeContext context = federation.changeOfHub(headers(resource), Instant.now());
        ReadResult<Application> read = resource.read();
        ReadResult<ApplicationChange> change =
                read.then(application -> HubResource.seal(resource.publication(application), context));
        if (!change.isOk()) {
            return Verdict.of(false, change.problems());
        }
        Verdict verdict = inFederation(new ApplicationChangeService(context), resource, read.orElseThrow(), isCheck);
        if (!change.orElseThrow().hadClearValues()) {
            return verdict;
        }
        // a move by hand of a resource that is stored already exposes nothing new
        boolean refused = (old == null || !old.spec().equals(resource.spec()))
                && model.read(state -> state.view().sealing())
                        .filter(SealingStatus::refusesClear)
                        .isPresent();
        if (refused) {
            return Verdict.of(false, List.of(CLEAR_VALUES));
        }
        return verdict.allowed()
                ? new Verdict(
                        true,
                        Stream.concat(Stream.of(CLEAR_WARNING), verdict.lines().stream())
                                .toList())
                : verdict;
    }

    private Verdict inFederation(
            ApplicationChangeService changes, HubResource resource, Application application, boolean isCheck) {
        ChangeRequest request = ChangeRequest.publishing(application, headers(resource));
        List<Problem> problems = changes.check(request).problems();
        if (problems.stream().anyMatch(problem -> problem.code().equals(ErrorCodes.OBJECT_OWNED))) {
            // the same commit may remove the resource that has the objects, which this request cannot show
            List<String> siblings =
                    model.read(state -> TenantLimitPredictor.wishesOf(state.view(), resource.namespace())
                            .map(wish -> wish.application().name())
                            .toList());
            problems = changes.check(request.withHeaders(
                            request.headers().withOffers(new ChangeHeaders.Offers(siblings, siblings))))
                    .problems();
            if (problems.isEmpty()) {
                return new Verdict(
                        true,
                        List.of(
                                "Another resource of this namespace has some of these objects. This one is refused until that one is deleted or gives them up."));
            }
        }
        boolean masked = problems.stream().anyMatch(problem -> problem.code().equals(ErrorCodes.MASKED_SECRET));
        return Verdict.of(
                problems.isEmpty() || !(isCheck || masked),
                problems.stream()
                        .flatMap(problem -> withoutOthers(problem, request))
                        .distinct()
                        .toList());
    }

    /** Rewords a problem so that it says only what follows from the request itself. */
    private Stream<Problem> withoutOthers(Problem problem, ChangeRequest request) {
        return switch (problem.code()) {
            case ErrorCodes.MASKED_SECRET, ErrorCodes.SEALED_KEY -> Stream.of(problem);
            case ErrorCodes.TENANT_QUOTA -> quotaProblemsAlone(problem, request);
            case ErrorCodes.TENANT_OBJECT -> Stream.of(withoutLimits(problem).withFix(problem.fix()));
            case ErrorCodes.TENANT_CLUSTER, ErrorCodes.TENANT_HOST -> Stream.of(withoutLimits(problem));
            case ErrorCodes.OBJECT_OWNED ->
                Stream.of(problem.withFound("has an object that another application of the namespace owns")
                        .withFix(SEE_STATUS));
            default ->
                Stream.of(problem.withFound("would change what another writer owns")
                        .withAllowed("there is one writer")
                        .withFix(SEE_STATUS));
        };
    }

    /** Returns the problems of the quota that the application has by itself, since a total would tell the use of others. */
    private Stream<Problem> quotaProblemsAlone(Problem problem, ChangeRequest request) {
        Optional<Tenant> tenant = model.read(
                state -> TenantLimitPredictor.tenant(state.view(), request.key().namespace()));
        List<Problem> alone = ChangeAdmission.decide(request, new NamespaceState(), tenant, 0, null).problems().stream()
                .filter(own -> own.code().equals(problem.code()) && own.path().equals(problem.path()))
                .toList();
        return alone.isEmpty()
                ? Stream.of(withoutLimits(problem)
                        .withFound("exceeds the quota together with the other applications of the namespace"))
                : alone.stream().map(AdmissionReviewHandler::withoutLimits);
    }

    private static Problem withoutLimits(Problem problem) {
        return problem.withAllowed("the tenant's limits do not allow that").withFix("");
    }

    private Verdict tenant(HubResource resource, boolean isCheck) {
        ReadResult<Tenant> read = TenantResourceReader.read(resource);
        if (!read.isOk()) {
            return Verdict.of(false, read.problems());
        }
        return model.read(state ->
                        TenantOwnershipCheck.conflict(state.view().tenants(), resource.name(), headers(resource)))
                .map(conflict -> Verdict.of(
                        !isCheck, List.of(conflict.withFound("belongs to a Tenant resource in another hub"))))
                .orElseGet(() -> new Verdict(true, TenantResourceReader.warnings(read.orElseThrow(), model)));
    }

    private List<String> deletionWarnings(HubResource tenant) {
        if (tenant.orphans() || TenantResourceReader.applicationsUnder(tenant.name(), model) == 0) {
            return List.of();
        }
        return List.of(
                tenant.deletionPolicy() == null
                        ? TenantResourceReconciler.inUseMessage(tenant.name())
                        : "The applications under " + tenant.name()
                                + " lose its limits, and may move to other clusters.");
    }

    private ChangeHeaders headers(HubResource resource) {
        return ChangeHeaders.by(owner).ownedBy(owner).takingOver(resource.asksToTakeOver());
    }
}

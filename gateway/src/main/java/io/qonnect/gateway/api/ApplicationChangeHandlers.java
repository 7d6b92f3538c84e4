package io.qonnect.gateway.api;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.SentChange;
import io.qonnect.client.changes.operation.ApplicationOperation;
import io.qonnect.client.changes.operation.CheckedChange;
import io.qonnect.client.changes.operation.DeleteApplication;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.changes.operation.PublishApplication;
import io.qonnect.client.changes.operation.Rollback;
import io.qonnect.client.changes.operation.SetQos;
import io.qonnect.client.changes.operation.VersionPreview;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.store.versions.ApplicationVersionMetadata;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The API operations that change applications, or show what a change would do. */
final class ApplicationChangeHandlers {
    /**
     * How long a request waits for the Streams process to accept or refuse a change. After that, the reply is 202
     * without a generation, and the change is still processed later.
     */
    private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(2);

    private final FederationModel model;

    private final GatewayFederation federation;

    /** Limits how many documents are parsed at once, because parsing a document takes many times its size in memory. */
    private final Semaphore readers = new Semaphore(2);

    /** The body of a rollback request. A null generation means the version before the current one. */
    record RollbackRequest(
            @Nullable Long generation, @Nullable Boolean now) {}

    /** The request body that sets the weight of each placement objective, such as cost or energy. */
    static final class Weights extends LinkedHashMap<String, Double> {}

    ApplicationChangeHandlers(GatewayFederation federation) {
        this.model = federation.model();
        this.federation = federation;
    }

    /** Publishes the application in the request body. The namespace is taken from the body, not from the path. */
    ApiReply publish(ApiRequest request) {
        byte[] bytes = request.body().bytes();
        Application application = read(bytes);
        Rights rights = request.rightsIn().apply(application.key().namespace());
        return run(request, context(request, rights), new PublishApplication(application, bytes));
    }

    ApiReply replace(ApiRequest request) {
        AppKey key = request.application();
        ChangeContext context = context(request, request.rights());
        byte[] sent = request.body().bytes();
        byte[] bytes = request.flag("keepSecrets")
                ? parsing(() -> PublishApplication.withStoredSecrets(context, key, sent))
                : sent;
        Application application = read(bytes);
        if (!application.key().equals(key)) {
            throw ApiError.refused(
                    null,
                    List.of("The document is that of " + application.key() + ", but the path names " + key
                            + ". Change one of them."));
        }
        return run(request, context, new PublishApplication(application, bytes));
    }

    /** Returns the public key and the settings of sealing. They belong to no namespace, and every user may know them. */
    ApiReply sealing() {
        return ApiReply.json(
                model.read(state -> state.view().sealing())
                        // a problem of Streams is for operators, who get it as a finding
                        .map(status -> new SealingStatus(
                                status.publicKey(), status.keyIds(), status.refusesClear(), status.undone(), null))
                        .orElseThrow(
                                () -> new ApiError(
                                        404,
                                        "This federation does not seal Secrets. An operator can turn sealing on: docs/tasks/encrypt-secrets.md.")));
    }

    ApiReply setWeights(ApiRequest request) {
        SetQos setQos = new SetQos(request.application(), SetQos.parseWeights(request.body(Weights.class)));
        return run(request, context(request, request.rights()), setQos);
    }

    ApiReply rollBack(ApiRequest request) {
        AppKey key = request.application();
        RollbackRequest body = request.body(RollbackRequest.class);
        ChangeContext context = context(request, request.rights());
        return run(
                request,
                context,
                Rollback.of(
                        context.versions(key),
                        context.applications(),
                        context.rollouts(),
                        key,
                        body.generation(),
                        Boolean.TRUE.equals(body.now())));
    }

    ApiReply delete(ApiRequest request) {
        DeleteApplication deletion = new DeleteApplication(request.application(), request.flag("orphan"));
        ChangeContext context = context(request, request.rights());
        // the path of a deleted application names nothing, so a repeated DELETE gets 404
        Wish inForce = context.newest(deletion.application());
        return request.flag("dryRun")
                ? ApiReply.json(ApplicationChangePreview.ofDeletion(
                        context, inForce, deletion.predict(context).change().admitted()))
                : write(context, deletion);
    }

    /** Begins a change. A preview has no precondition: it names the current generation, for the change that follows. */
    private ChangeContext context(ApiRequest request, Rights rights) {
        ExpectedGeneration expected = request.expected().orElse(null);
        return federation.change(
                request, rights, ChangeHeaders.NONE.expecting(request.flag("dryRun") ? null : expected));
    }

    private ApiReply run(ApiRequest request, ChangeContext context, ApplicationOperation operation) {
        if (!request.flag("dryRun")) {
            return write(context, operation);
        }
        VersionPreview preview = VersionPreview.of(context, parsing(() -> operation.predict(context)));
        return ApiReply.json(ApplicationChangePreview.ofVersion(context.viewForDryRun(), preview, request.now()));
    }

    private ApiReply write(ChangeContext context, ApplicationOperation operation) {
        Plan<CheckedChange> plan = parsing(() -> operation.prepare(context));
        SentChange sent = plan.change().sent(operation.send(context, plan.change()));
        Optional<Long> generation;
        try {
            generation = model.await(state -> generation(state, sent), VERDICT_TIMEOUT);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            generation = Optional.empty();
        }
        ApiReply reply = ApiReply.accepted(new ChangeReceipt(
                Topics.SPECS, sent.offset(), operation.application(), generation.orElse(null), plan.warnings()));
        return generation.map(reply::withEtag).orElse(reply);
    }

    /**
     * Returns the generation that a change has led to, or empty while that is unknown. Throws {@link ApiError} if the
     * change was refused.
     */
    private static Optional<Long> generation(CurrentFederationState state, SentChange sent) {
        ChangeVerdict verdict = sent.verdict(state.view());
        return switch (verdict.outcome()) {
            case Waiting -> Optional.empty();
            case Accepted -> Optional.ofNullable(verdict.wish()).map(Wish::generation);
            case Refused -> {
                DeadLetter refusal = Objects.requireNonNull(verdict.refusal());
                throw ApiError.refused(refusal.code(), refusal.problems());
            }
            // a later generation alone does not prove that this version was accepted, but the history does
            case Replaced ->
                state.versions().of(sent.request().key()).stream()
                        .map(ApplicationVersionMetadata::generation)
                        .filter(generation -> generation == sent.offset())
                        .findFirst();
        };
    }

    private Application read(byte[] bytes) {
        return ChangeRefusal.require(parsing(() -> ApplicationReader.read(bytes)));
    }

    private <T> T parsing(Supplier<T> work) {
        readers.acquireUninterruptibly();
        try {
            return work.get();
        } finally {
            readers.release();
        }
    }
}

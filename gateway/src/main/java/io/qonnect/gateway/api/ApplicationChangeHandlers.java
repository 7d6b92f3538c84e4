package io.qonnect.gateway.api;

import io.qonnect.client.publish.ApplicationExporter;
import io.qonnect.client.versions.ApplicationVersionMetadata;
import io.qonnect.client.versions.Rollback;
import io.qonnect.client.versions.SecretValueMasker;
import io.qonnect.client.view.ComponentStatus;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.reading.ApplicationReader;
import io.qonnect.kb.application.reading.OrphanDeletionFormat;
import io.qonnect.kb.change.ApplicationOwnershipCheck;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.Problem;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.reader.SafeText;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** The API operations that change applications, or show what a change would do. */
final class ApplicationChangeHandlers {
    /**
     * How long a request waits for the Streams process to accept or refuse a change. After that, the reply is 202
     * without a generation, and the change is still processed later.
     */
    private static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(2);

    private final FederationModel model;
    private final UserChangeWriter writer;

    /** Limits how many documents are parsed at once, because parsing a document takes many times its size in memory. */
    private final Semaphore readers = new Semaphore(2);

    /** The body of a rollback request. A null generation means the version before the current one. */
    record RollbackRequest(@Nullable Long generation) {}

    /** The request body that sets the weight of each placement objective, such as cost or energy. */
    static final class Weights extends LinkedHashMap<String, Double> {}

    ApplicationChangeHandlers(FederationModel model, UserChangeWriter writer) {
        this.model = model;
        this.writer = writer;
    }

    /** Publishes the application in the request body. The namespace is taken from the body, not from the path. */
    ApiReply publish(ApiRequest request) {
        byte[] bytes = request.body().bytes();
        Application application = read(bytes);
        Rights rights = request.rightsIn().apply(application.key().namespace());
        return publishDocument(request, rights, application, bytes);
    }

    ApiReply replace(ApiRequest request) {
        AppKey key = request.application();
        byte[] bytes = request.body().bytes();
        Application application = read(bytes);
        if (!application.key().equals(key)) {
            throw ApiError.refused(
                    null,
                    List.of("The document is that of " + application.key() + ", but the path names " + key
                            + ". Change one of them."));
        }
        return publishDocument(request, request.rights(), application, bytes);
    }

    /**
     * Publishes or previews a document from the user. If the document has Secrets, even a preview needs the right to
     * change the namespace. A preview shows whether Secret values differ, so a user who may only view could use it to
     * test guesses.
     */
    private ApiReply publishDocument(ApiRequest request, Rights rights, Application application, byte[] bytes) {
        AppKey key = application.key();
        if (SecretValueMasker.hidesAnything(key, application.spec())) {
            requireChange(rights, key);
        }
        if (SecretValueMasker.containsMask(key, application.spec())) {
            throw ApiError.refused(
                    null,
                    List.of("A Secret has " + SecretValueMasker.HIDDEN
                            + " as a value, which only stands for a hidden one. Write the real value."));
        }
        return publish(request, rights, application, bytes, request.expected());
    }

    ApiReply setWeights(ApiRequest request) {
        AppKey key = request.application();
        Map<Objective, Double> weights = new TreeMap<>();
        request.body(Weights.class).forEach((name, weight) -> {
            Objective objective = Objective.named(name)
                    .filter(known -> weight != null)
                    .orElseThrow(() -> ApiError.refused(
                            null,
                            List.of(SafeText.quoted(name) + " is no objective with a weight. Give a number for one of "
                                    + String.join(", ", Objective.byName().keySet())
                                    + ", or for a metric such as water.usage.")));
            weights.put(objective, weight);
        });
        if (weights.values().stream().allMatch(weight -> weight == 0)) {
            throw ApiError.refused(null, List.of("No weight is above 0. Give at least one, such as {\"energy\": 1}."));
        }
        Wish inForce = currentWish(key);
        byte[] bytes =
                Json.bytes(ApplicationExporter.document(key, inForce.wanted().orElseThrow(), weights));
        return publish(request, request.rights(), read(bytes), bytes, basedOn(request, inForce.generation()));
    }

    ApiReply rollBack(ApiRequest request) {
        AppKey key = request.application();
        Long generation = request.body(RollbackRequest.class).generation();
        Rollback rollback = model.read(state -> Rollback.of(state.versions(), key, generation));
        return publish(
                request,
                request.rights(),
                rollback.application(),
                rollback.bytes(),
                basedOn(request, rollback.from().generation()));
    }

    /**
     * Returns the precondition for a read-modify-write change, so that it cannot overwrite a concurrent change. The
     * request's own precondition is used if it has one other than {@code If-Match: *}.
     *
     * @param generation the generation that was read; it becomes the precondition of a request that has none
     */
    private static Optional<ExpectedGeneration> basedOn(ApiRequest request, long generation) {
        return request.expected()
                .filter(expected -> !expected.equals(ExpectedGeneration.ANY))
                .or(() -> Optional.of(ExpectedGeneration.of(generation)));
    }

    ApiReply delete(ApiRequest request) {
        AppKey key = request.application();
        boolean orphan = request.flag("orphan");
        Wish inForce = currentWish(key);
        if (request.flag("dryRun")) {
            return ApiReply.json(ApplicationChangePreview.ofDeletion(
                    inForce, model.read(state -> ComponentStatus.of(state.view(), key)), orphan));
        }
        requireChange(request.rights(), key);
        return write(
                request,
                key,
                orphan ? OrphanDeletionFormat.orphan() : null,
                ApplicationSpecHasher.DELETED,
                request.expected());
    }

    ApiReply resume(ApiRequest request) {
        AppKey key = request.application();
        requireChange(request.rights(), key);
        Decision decision = model.read(state -> state.view().decisionState().decision(key))
                .orElseThrow(() -> ApplicationQueryHandlers.missing(key));
        if (PlacementBlockers.failureMessages(decision).isEmpty()) {
            throw new ApiError(409, "Nothing of " + key + " has failed: there is nothing to resume.");
        }
        OperatorOrder order = new OperatorOrder(OperatorOrder.Kind.Resume, key, decision.stamp(), request.now());
        return ApiReply.accepted(new ChangeReceipt(
                Topics.ORDERS, writer.order(order, request.user().name()), key, null));
    }

    private ApiReply publish(
            ApiRequest request,
            Rights rights,
            Application application,
            byte[] bytes,
            Optional<ExpectedGeneration> expected) {
        AppKey key = application.key();
        boolean preview = request.flag("dryRun");
        if (!preview || !rights.mayView(key.namespace())) {
            requireChange(rights, key);
        }
        List<Problem> forbidden = model.read(state -> TenantLimitPredictor.problems(state.view(), application));
        if (!forbidden.isEmpty()) {
            throw ApiError.refused(forbidden);
        }
        return preview
                ? ApiReply.json(ApplicationChangePreview.ofVersion(
                        model, model.read(state -> TenantLimitPredictor.accepted(state.view(), application)), rights))
                : write(
                        request,
                        key,
                        bytes,
                        model.read(state -> TenantLimitPredictor.hash(state.view(), application)),
                        expected);
    }

    private ApiReply write(
            ApiRequest request,
            AppKey key,
            byte @Nullable [] value,
            String hash,
            Optional<ExpectedGeneration> expected) {
        Optional<Wish> before = model.read(state -> ApplicationQueryHandlers.wish(state, key));
        ChangeHeaders headers = ChangeHeaders.by(request.user().name()).expecting(expected.orElse(null));
        before.flatMap(wish -> ApplicationOwnershipCheck.conflict(wish, headers))
                .ifPresent(problem -> {
                    throw ApiError.refused(List.of(problem));
                });
        expected.ifPresent(condition -> refuseIfOutdated(condition, before, hash));
        long offset = writer.spec(key, value, headers);
        try {
            Optional<Long> generation = model.await(state -> verdict(state, key, offset, hash), VERDICT_TIMEOUT);
            ApiReply reply = ApiReply.accepted(new ChangeReceipt(Topics.SPECS, offset, key, generation.orElse(null)));
            return generation.map(reply::withEtag).orElse(reply);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return ApiReply.accepted(new ChangeReceipt(Topics.SPECS, offset, key, null));
        }
    }

    /**
     * Fails with 412 if the request expects an older generation than the current one, unless its content is already
     * current. A newer expected generation passes, because this gateway may lag behind Kafka. The Streams process makes
     * the final check.
     */
    private static void refuseIfOutdated(ExpectedGeneration expected, Optional<Wish> inForce, String hash) {
        inForce.filter(wish -> !wish.hash().equals(hash)
                        && expected.text().matches("[0-9]+")
                        && Long.parseLong(expected.text()) < wish.generation())
                .ifPresent(wish -> {
                    throw new ApiError(
                            412,
                            wish.application() + " is at generation " + wish.generation() + ", not at "
                                    + expected.text() + ". Look at what has changed, and try again.");
                });
    }

    /**
     * Returns the application's generation once the record at {@code offset} of the {@code specs} topic is accepted, or
     * empty while the outcome is unknown. Throws {@link ApiError} if the record was refused.
     */
    private static Optional<Long> verdict(CurrentFederationState state, AppKey key, long offset, String hash) {
        state.view().refusedSpec(offset).ifPresent(deadLetter -> {
            throw deadLetter.code().equals(ErrorCodes.GENERATION_CONFLICT)
                    ? new ApiError(412, String.join(" ", deadLetter.problems()))
                    : ApiError.refused(deadLetter.code(), deadLetter.problems());
        });
        Optional<Wish> inForce = ApplicationQueryHandlers.wish(state, key);
        if (inForce.filter(wish -> wish.hash().equals(hash)).isPresent()) {
            return inForce.map(Wish::generation);
        }
        // look for this version in the history: a later version may already have replaced it, and a later generation
        // alone does not prove that this version was accepted
        return state.versions().of(key).stream()
                .map(ApplicationVersionMetadata::generation)
                .filter(generation -> generation == offset)
                .findFirst();
    }

    private Wish currentWish(AppKey key) {
        return model.read(state -> ApplicationQueryHandlers.wish(state, key))
                .filter(wish -> !wish.deleted())
                .orElseThrow(() -> ApplicationQueryHandlers.missing(key));
    }

    private Application read(byte[] bytes) {
        readers.acquireUninterruptibly();
        try {
            ReadResult<Application> read = ApplicationReader.read(bytes);
            return read.value().orElseThrow(() -> ApiError.refused(read.problems()));
        } finally {
            readers.release();
        }
    }

    private static void requireChange(Rights rights, AppKey key) {
        if (!rights.mayChange(key.namespace())) {
            throw new ApiError(
                    403,
                    "You may not change applications in this namespace. Log in, or ask an operator for the right.");
        }
    }
}

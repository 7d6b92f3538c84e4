package io.qonnect.gateway.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.change.ApplicationChangeService;
import io.qonnect.client.change.OrphanCheck;
import io.qonnect.client.change.SentChange;
import io.qonnect.client.publish.StoredSpecReader;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.versions.ApplicationVersionMetadata;
import io.qonnect.client.versions.Rollback;
import io.qonnect.client.versions.SecretValueMasker;
import io.qonnect.client.view.ChangeVerdict;
import io.qonnect.client.view.ComponentStatus;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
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

    private final ApplicationChangeService changes;

    /** Limits how many documents are parsed at once, because parsing a document takes many times its size in memory. */
    private final Semaphore readers = new Semaphore(2);

    /** The body of a rollback request. A null generation means the version before the current one. */
    record RollbackRequest(@Nullable Long generation) {}

    /** The request body that sets the weight of each placement objective, such as cost or energy. */
    static final class Weights extends LinkedHashMap<String, Double> {}

    ApplicationChangeHandlers(FederationModel model, UserChangeWriter writer) {
        this.model = model;

        this.changes = new ApplicationChangeService(new GatewayFederation(model, writer), Clock.systemUTC());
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
        byte[] sent = request.body().bytes();
        byte[] bytes = request.flag("keepSecrets") ? read(() -> ReadResult.ok(withStoredSecrets(request, sent))) : sent;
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
     * Returns an edited document with the values of the version in force in place of its masks. The reader cannot come first,
     * because a mask under {@code data} is not base64.
     */
    private byte[] withStoredSecrets(ApiRequest request, byte[] edited) {
        AppKey key = request.application();
        DocumentParseResult parsed = StrictDocumentParser.inspect(edited);
        Optional<LocatedValue> masked =
                parsed.document().filter(document -> SecretValueMasker.hasMasks(document.value()));
        if (masked.isEmpty()
                || !parsed.problems().isEmpty()
                || !ApplicationReader.keyOf(parsed).equals(Optional.of(key))) {
            return edited;
        }
        requireChange(request.rights(), key);
        Wish inForce = currentWish(key);
        ObjectNode document =
                ManifestValueConverter.inApplication(masked.get()).value().deepCopy();
        SecretValueMasker.unmask(document, key, model.read(state -> StoredSpecReader.written(state.view(), inForce)));
        return Json.bytes(document);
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
        return publish(
                request,
                rights,
                ApplicationChange.publishing(application, bytes, headers(request, request.expected())));
    }

    /** Returns the public key and the settings of sealing. They belong to no namespace, and every user may know them. */
    ApiReply sealing() {
        return ApiReply.json(model.read(state -> state.view().sealing())
                // a problem of Streams is for operators, who get it as a finding
                .map(status -> new SealingStatus(
                        status.publicKey(), status.keyIds(), status.refusesClear(), status.undone(), null))
                .orElseThrow(() -> new ApiError(
                        404,
                        "This federation does not seal Secrets. An operator can turn sealing on: docs/sealing.md.")));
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
        ApplicationSpec stored = model.read(state -> StoredSpecReader.written(state.view(), inForce));
        return publish(
                request,
                request.rights(),
                read(() -> ApplicationChange.republishing(
                        key, stored, weights, headers(request, basedOn(request, inForce.generation())))));
    }

    ApiReply rollBack(ApiRequest request) {
        AppKey key = request.application();
        Long generation = request.body(RollbackRequest.class).generation();
        Rollback rollback = model.read(state -> Rollback.of(state.versions(), state.view(), key, generation));
        return publish(
                request,
                request.rights(),
                read(() -> ApplicationChange.republishing(
                        key,
                        rollback.content(),
                        headers(request, basedOn(request, rollback.from().generation())))));
    }

    private static ChangeHeaders headers(ApiRequest request, Optional<ExpectedGeneration> expected) {
        return ChangeHeaders.by(request.user().name()).expecting(expected.orElse(null));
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
        if (orphan) {
            model.read(state -> OrphanCheck.refusal(state.view(), key)).ifPresent(why -> {
                throw new ApiError(409, why);
            });
        }
        if (request.flag("dryRun")) {
            return ApiReply.json(ApplicationChangePreview.ofDeletion(
                    inForce, model.read(state -> ComponentStatus.of(state.view(), key)), orphan));
        }
        requireChange(request.rights(), key);
        return write(ApplicationChange.deleting(key, orphan, headers(request, request.expected())));
    }

    private ApiReply publish(ApiRequest request, Rights rights, ApplicationChange written) {
        AppKey key = written.key();
        boolean preview = request.flag("dryRun");
        if (!preview || !rights.mayView(key.namespace())) {
            requireChange(rights, key);
        }
        List<Warning> notes = new ArrayList<>();
        ApplicationChange change = read(() -> changes.keepGeneratedValues(written, notes::add));
        if (!preview) {
            return write(change);
        }
        // a preview has no precondition: it names the current generation, for the change that follows
        AdmissionResult admitted = require(changes.checkAsOwner(
                change.request().withHeaders(change.request().headers().expecting(null))));
        return ApiReply.json(
                ApplicationChangePreview.ofVersion(model, admitted, changes, notes, rights, request.now()));
    }

    private static AdmissionResult require(AdmissionResult result) {
        if (result.isRefused()) {
            throw ApiError.refused(result.problems());
        }
        return result;
    }

    private ApiReply write(ApplicationChange change) {
        require(changes.check(change.request()));
        SentChange sent = changes.send(read(() -> changes.seal(change)));
        Optional<Long> generation;
        try {
            generation = model.await(state -> generation(state, sent), VERDICT_TIMEOUT);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            generation = Optional.empty();
        }
        ApiReply reply = ApiReply.accepted(
                new ChangeReceipt(Topics.SPECS, sent.offset(), change.key(), generation.orElse(null)));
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

    private Wish currentWish(AppKey key) {
        return model.read(state -> ApplicationQueryHandlers.wish(state, key))
                .filter(wish -> !wish.deleted())
                .orElseThrow(() -> ApplicationQueryHandlers.missing(key));
    }

    private Application read(byte[] bytes) {
        return read(() -> ApplicationReader.read(bytes));
    }

    private <T> T read(Supplier<ReadResult<T>> reader) {
        readers.acquireUninterruptibly();
        try {
            ReadResult<T> read = reader.get();
            return read.value().orElseThrow(() -> ApiError.refused(read.problems()));
        } finally {
            readers.release();
        }
    }

    private static void requireChange(Rights rights, AppKey key) {
        requireChange(rights, key.namespace());
    }

    static void requireChange(Rights rights, String namespace) {
        if (!rights.mayChange(namespace)) {
            throw new ApiError(
                    403,
                    "You may not change applications in this namespace. Log in, or ask an operator for the right.");
        }
    }
}

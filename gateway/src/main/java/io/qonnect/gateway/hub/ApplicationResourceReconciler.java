package io.qonnect.gateway.hub;

import io.qonnect.client.publish.ApplicationExporter;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.gateway.api.UserChangeWriter;
import io.qonnect.gateway.hub.ResourceStatus.Publication;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes an Application resource to Kafka, and writes the application's state back to the resource's status. Every
 * step is idempotent, so the process may crash at any point. An application is deleted only through its resource's
 * finalizer, never because the resource is missing. Thread safe for different resources.
 */
public final class ApplicationResourceReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationResourceReconciler.class);
    private static final Duration KAFKA_RETRY = Duration.ofSeconds(2);

    /** The condition reasons that every change goes through. No Kubernetes Event is written for them. */
    private static final Set<String> ROUTINE = Set.of("Published", "Accepted", "Placing", "Retiring");

    private final String owner;
    private final HubApi hub;
    private final FederationModel model;
    private final UserChangeWriter writer;
    private final InstantSource clock;
    private final DeletionLimiter deletions = new DeletionLimiter();
    private final Map<String, ValidationResult> checked = new ConcurrentHashMap<>();

    /**
     * The cached result of parsing and validating a resource, which is the most expensive step of a reconciliation.
     *
     * @param version identifies the spec and the tenant that the result depends on
     * @param hash null = the resource is invalid
     */
    private record ValidationResult(
            List<?> version, @Nullable String hash, List<String> problems) {}

    /**
     * Creates a reconciler.
     *
     * @param owner the owner name to put on published applications, such as {@code hub/prod}, which protects them from
     *     other writers
     */
    public ApplicationResourceReconciler(
            String owner, HubApi hub, FederationModel model, UserChangeWriter writer, InstantSource clock) {
        this.owner = owner;
        this.hub = hub;
        this.model = model;
        this.writer = writer;
        this.clock = clock;
    }

    /**
     * Publishes or deletes the resource's application as needed, and updates the resource's finalizer and status.
     * Returns the delay after which to requeue the resource, or empty if no requeue is needed.
     */
    public Optional<Duration> reconcile(HubResource resource) throws IOException {
        boolean deleted = resource.deletedAt() != null;
        if (deleted && !resource.hasFinalizer()) {
            return Optional.empty();
        }
        if (deleted && hub.isBeingRemoved(resource.namespace())) {
            LOG.warn(
                    "A resource goes with its namespace or its definition, and its application stays. resource={}",
                    resource.id());
            return removeFinalizer(resource);
        }
        if (!model.isCurrent(clock.instant())) {
            return Optional.of(KAFKA_RETRY);
        }
        if (deleted) {
            return delete(resource);
        }
        mirror(
                resource.hasFinalizer()
                        ? resource
                        : hub.writeFinalizers(
                                resource,
                                Stream.concat(resource.finalizers().stream(), Stream.of(HubResource.FINALIZER))
                                        .toList()));
        return Optional.empty();
    }

    /** Drops the cached state of a resource that is gone. */
    public void forget(String id) {
        checked.remove(id);
    }

    private void mirror(HubResource resource) throws IOException {
        ValidationResult read = check(resource);
        String hash = read.hash();
        Publication sent = resource.status().published();
        if (hash == null) {
            report(
                    resource,
                    PublicationState.of(ResourceHealth.stalled("Invalid", String.join(" ", read.problems()))),
                    sent);
            return;
        }
        AppKey key = resource.key().orElseThrow();
        if (sent == null
                || !sent.isOf(resource)
                || publicationState(resource, key, hash, sent).publishAgain()) {
            boolean takesOver = resource.takeOver() != null
                    && (sent == null || !resource.takeOver().equals(sent.takeOver()));
            long offset = writer.spec(key, resource.document(), headers().takingOver(takesOver));
            sent = new Publication(
                    resource.generation(),
                    resource.takeOver(),
                    offset,
                    clock.instant().truncatedTo(ChronoUnit.SECONDS));
        }
        report(resource, publicationState(resource, key, hash, sent), sent);
    }

    private PublicationState publicationState(HubResource resource, AppKey key, String hash, Publication sent) {
        return model.read(
                state -> PublicationState.of(state, key, owner, hash, resource.status(), sent, clock.instant()));
    }

    private ValidationResult check(HubResource resource) {
        List<?> version = List.of(
                resource.uid(),
                resource.spec(),
                model.read(state -> TenantLimitPredictor.tenant(state.view(), resource.namespace())));
        ValidationResult known = checked.get(resource.id());
        if (known == null || !known.version().equals(version)) {
            ReadResult<Application> read = resource.read();
            known = new ValidationResult(
                    version,
                    read.value()
                            .map(application ->
                                    model.read(state -> TenantLimitPredictor.hash(state.view(), application)))
                            .orElse(null),
                    read.sentences());
            checked.put(resource.id(), known);
        }
        return known;
    }

    private Optional<Duration> delete(HubResource resource) throws IOException {
        Optional<Wish> owned = ownedBy(resource);
        if (resource.orphans()) {
            owned.ifPresent(this::disown);
            return removeFinalizer(resource);
        }
        DeletionLimiter.Verdict verdict = owned.isEmpty()
                ? DeletionLimiter.Verdict.Pass
                : deletions.verdict(
                        resource,
                        requestedDeletions(),
                        model.read(CurrentFederationState::deletionsResumedAt),
                        clock.instant());
        if (verdict == DeletionLimiter.Verdict.Wait) {
            return Optional.of(Duration.ofMillis(500));
        }
        if (verdict == DeletionLimiter.Verdict.Hold) {
            report(
                    resource,
                    PublicationState.of(
                            ResourceHealth.stalled(
                                    DeletionLimiter.HELD,
                                    "More than " + DeletionLimiter.MAX_DELETIONS
                                            + " applications were to be deleted within a minute, so this one still runs. To delete them, run `qonnect resume --deletions`. To keep this one, set spec.deletionPolicy to Orphan.")),
                    resource.status().published());
            return Optional.empty();
        }
        // send the tombstone even if no application is known, because its spec may still wait in the specs topic. The
        // owner header keeps the tombstone from deleting somebody else's application.
        resource.key().ifPresent(key -> writer.spec(key, null, headers()));
        return removeFinalizer(resource);
    }

    private List<HubResource> requestedDeletions() {
        return hub.resources().stream()
                .filter(other -> other.deletedAt() != null
                        && other.hasFinalizer()
                        && !other.orphans()
                        && ownedBy(other).isPresent())
                .toList();
    }

    /**
     * Returns the current version of a resource's application. Returns empty if the application does not exist, is
     * deleted, or does not belong to {@link #owner}.
     */
    private Optional<Wish> ownedBy(HubResource resource) {
        return resource.key()
                .flatMap(key -> model.read(
                        state -> Optional.ofNullable(state.view().wishes().get(key))))
                .filter(wish -> !wish.deleted() && owner.equals(wish.owner()));
    }

    /** Publishes the current version again without an owner, so that anybody may change the application from now on. */
    private void disown(Wish wish) {
        writer.spec(
                wish.application(),
                Json.bytes(ApplicationExporter.document(
                        wish.application(), wish.wanted().orElseThrow())),
                ChangeHeaders.by(owner).takingOver(true).expecting(ExpectedGeneration.of(wish.generation())));
    }

    private ChangeHeaders headers() {
        return ChangeHeaders.by(owner).ownedBy(owner);
    }

    private Optional<Duration> removeFinalizer(HubResource resource) throws IOException {
        hub.writeFinalizers(
                resource,
                resource.finalizers().stream()
                        .filter(name -> !name.equals(HubResource.FINALIZER))
                        .toList());
        return Optional.empty();
    }

    private void report(HubResource resource, PublicationState publicationState, @Nullable Publication sent)
            throws IOException {
        ResourceStatus status = publicationState.status(resource, sent, clock.instant());
        if (status.equals(resource.status())) {
            return;
        }
        hub.writeStatus(resource, status);
        if (!status.reason().equals(resource.status().reason()) && !ROUTINE.contains(status.reason())) {
            hub.writeEvent(resource, publicationState.health());
        }
    }
}

package io.qonnect.gateway.hub;

import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.SentChange;
import io.qonnect.client.changes.operation.PublishApplication;
import io.qonnect.gateway.hub.ResourceStatus.Publication;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.ChangeHeaders;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a resource that is not being deleted, and reports the outcome in its status. Thread safe for different
 * resources.
 */
final class ResourcePublisher {
    private final HubContext context;
    private final ResourceContentCache contents;
    private final HandoverMatcher handovers;
    private final TenantGate tenantGate;
    private final SealedPublications sealed;
    private final StallDelay stalls = new StallDelay();
    private final MetadataTracker metadata = new MetadataTracker();

    /** The offers with which each resource was last sent, if there were any. */
    private final Map<String, ChangeHeaders.Offers> offered = new ConcurrentHashMap<>();

    /** For each resource whose change destroys data, when this process first saw that generation. */
    private final Map<String, Sighting> destructive = new ConcurrentHashMap<>();

    private record Sighting(long generation, Instant at) {}

    ResourcePublisher(
            HubContext context, ResourceContentCache contents, HandoverMatcher handovers, TenantGate tenantGate) {
        this.tenantGate = tenantGate;
        this.sealed = new SealedPublications(context);
        this.context = context;
        this.contents = contents;
        this.handovers = handovers;
    }

    /** Returns the delay after which to look at the resource again; empty = an event will tell. */
    Optional<Duration> publish(HubResource found) throws IOException {
        HubResource resource = noteUsedTakeOver(found);
        ResourceContentCache.Content content = contents.of(resource);
        Optional<Wish> sealedVersion = sealed.accepted(resource, content);
        String ownHash = sealedVersion.map(Wish::hash).orElse(content.hash());
        String hash =
                acceptedByEarlierRelease(resource, content).map(Wish::hash).orElse(ownHash);
        Publication sent = resource.status().published();
        if (hash == null) {
            context.report(resource, PublicationState.invalid(content.problems()), sent);
            return Optional.empty();
        }
        if (sent != null && sealedVersion.isPresent()) {
            sent = sent.acceptedAs(sealedVersion.get());
        }
        AppKey key = resource.key().orElseThrow();
        boolean changed = sent == null || !sent.isOf(resource) || hasNewMetadata(resource, ownHash, sent);
        if (sent == null || changed || isWorthRepeating(resource, state(resource, hash, sent), sent)) {
            Application application = resource.read().orElseThrow();
            Optional<Wish> current = context.current(key)
                    .filter(wish -> context.owner().equals(wish.owner())
                            || (OwnerRelease.isReleased(wish) && context.owner().equals(wish.author())));
            boolean destroys = current.flatMap(Wish::wanted)
                    .filter(spec -> HandoverMatcher.destroysData(spec, application.spec()))
                    .isPresent();
            if (sent == null && destroys && !resource.asksToTakeOver()) {
                // a new resource for an application that this hub knows is what a restore of an old backup creates
                sent = publication(resource, Publication.WITHHELD);
            } else if (mustWait(resource, content, destroys)) {
                return Optional.of(HandoverMatcher.RECHECK);
            } else {
                TenantGate.Hold hold = tenantGate.check(resource).orElse(null);
                if (hold != null) {
                    context.report(resource, hold.health());
                    return hold.recheck();
                }
                PublishApplication publish = current.filter(any -> !changed && wasInForce(resource))
                        .flatMap(Wish::wanted)
                        .map(inForce -> resource.repetition(application, inForce))
                        .orElseGet(() -> resource.publication(application));
                ChangeContext request = context.change(headers(resource));
                ReadResult<ApplicationChange> change = HubResource.seal(publish, request);
                if (!change.isOk()) {
                    context.report(resource, PublicationState.invalid(change.problems()), sent);
                    return Optional.empty();
                }
                sent = noteSent(resource, publish.submit(request, change.orElseThrow()));
            }
        }
        context.report(
                resource,
                stalls.apply(
                        resource, state(resource, hash, sent), context.clock().instant()),
                sent);
        return Optional.empty();
    }

    /**
     * Returns the version that an earlier release made of the resource as it is now. This release may read the same
     * resource differently, and an upgrade alone must change nothing. A change of the tenant's clusters still does.
     */
    private Optional<Wish> acceptedByEarlierRelease(HubResource resource, ResourceContentCache.Content content) {
        Publication sent = resource.status().published();
        if (sent == null || !sent.isOf(resource)) {
            return Optional.empty();
        }
        return resource.key()
                .flatMap(context::owned)
                .filter(wish -> wish.generation() == sent.offset()
                        || Objects.equals(resource.status().generation(), wish.generation()))
                .filter(wish -> wish.wanted()
                        .filter(spec -> !spec.followsUse() && content.hasSameClusters(spec))
                        .isPresent());
    }

    /** Whether the resource differs from its application only in labels or moves by hand that have not been sent. */
    private boolean hasNewMetadata(HubResource resource, @Nullable String hash, Publication sent) {
        return resource.key()
                .flatMap(context::owned)
                .filter(wish -> wish.hash().equals(hash))
                .flatMap(Wish::wanted)
                .filter(inForce -> metadata.hasChanged(resource, sent.offset(), inForce))
                .isPresent();
    }

    private HubResource noteUsedTakeOver(HubResource resource) throws IOException {
        String value = resource.takeOver();
        Publication sent = resource.status().published();
        return value != null
                        && sent != null
                        && value.equals(sent.takeOver())
                        && !value.equals(resource.annotations().get(HubResource.TAKEN_OVER))
                ? context.hub().writeAnnotation(resource, HubResource.TAKEN_OVER, value)
                : resource;
    }

    private boolean isWorthRepeating(HubResource resource, PublicationState state, Publication sent) {
        if (state.publishAgain() || sealed.mayHaveKeysNow(state.code(), contents.of(resource), sent)) {
            return true;
        }
        if (!ErrorCodes.OBJECT_OWNED.equals(state.code())) {
            return false;
        }
        ChangeHeaders.Offers offers = handovers.offersTo(resource);
        return !offers.givers().isEmpty() && !offers.equals(offered.get(resource.id()));
    }

    /**
     * Whether a change waits for another resource to take over the objects that it drops. If so, the status says why.
     */
    private boolean mustWait(HubResource resource, ResourceContentCache.Content content, boolean destroys)
            throws IOException {
        Set<String> dropped = new HashSet<>(resource.key()
                .flatMap(context::owned)
                .flatMap(Wish::wanted)
                .map(CurrentVersion::objectsOf)
                .orElse(Set.of()));
        dropped.removeAll(content.objects());
        Optional<ResourceHealth> reason = handovers.whyWait(resource, dropped);
        if (reason.isPresent()) {
            context.report(resource, reason.get());
            return true;
        }
        if (!destroys) {
            return false;
        }
        Instant now = context.clock().instant();
        Sighting first = destructive.merge(
                resource.id(),
                new Sighting(resource.generation(), now),
                (old, next) -> old.generation() == next.generation() ? old : next);
        return now.isBefore(first.at().plus(HandoverMatcher.GRACE));
    }

    private ChangeHeaders headers(HubResource resource) {
        return context.headers()
                .withAuthor(author(resource))
                .takingOver(resource.asksToTakeOver())
                .withOffers(handovers.offersTo(resource));
    }

    private Publication noteSent(HubResource resource, SentChange change) {
        ChangeHeaders.Offers offers = change.request().headers().offers();
        metadata.noteSent(resource, change.offset());
        offered.compute(resource.id(), (id, old) -> offers.givers().isEmpty() ? null : offers);
        return publication(resource, change.offset());
    }

    /**
     * Returns the author of the version to send. A take-over, or a repetition for a tenant's other clusters, is not
     * the doing of whoever wrote the spec. The repetition of a spec that was refused or lost is.
     */
    private String author(HubResource resource) {
        return wasInForce(resource) || resource.onlyTakesOver()
                ? context.owner()
                : context.author().of(resource);
    }

    /** Whether a version was accepted when the resource was last sent as it is now, or since then. */
    private boolean wasInForce(HubResource resource) {
        Publication sent = resource.status().published();
        return sent != null
                && sent.isOf(resource)
                && resource.key()
                        .flatMap(context::current)
                        .filter(wish -> wish.generation() >= sent.offset())
                        .isPresent();
    }

    private Publication publication(HubResource resource, long offset) {
        return new Publication(
                resource.generation(),
                resource.takeOver(),
                offset,
                context.clock().instant().truncatedTo(ChronoUnit.SECONDS),
                null);
    }

    private PublicationState state(HubResource resource, String hash, Publication sent) {
        return context.model()
                .read(state -> PublicationState.of(
                        state,
                        resource.key().orElseThrow(),
                        context.author(),
                        hash,
                        resource.status(),
                        sent,
                        context.clock().instant()));
    }

    void forget(String id) {
        offered.remove(id);
        metadata.forget(id);
        tenantGate.forget(id);
        stalls.forget(id);
        destructive.remove(id);
    }
}

package io.qonnect.gateway.hub;

import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the deletion of a resource: hands its objects over, and then deletes or releases its application. The
 * finalizer is removed only when Intake has ended the hub's ownership. Thread safe for different resources.
 */
final class ResourceDeleter {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceDeleter.class);

    private static final Optional<Duration> SOON = Optional.of(Duration.ofSeconds(1));

    /** How long a verdict may take before the status says that the deletion waits for it. */
    private static final Duration SLOW_VERDICT = Duration.ofSeconds(10);

    /** How often a held deletion is reported again, so that it stays among the recent events. */
    private static final Duration REPORT_INTERVAL = Duration.ofHours(1);

    /** Allows for the difference between the clocks of the API server and of Kafka. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private final HubContext context;
    private final HandoverMatcher handovers;
    private final OwnershipEnder ender;
    private final DeletionLimiter limiter = new DeletionLimiter();

    /** The uid of each resource that has been seen with Kubernetes' orphan policy. */
    private final Map<String, String> orphaned = new ConcurrentHashMap<>();

    /** The last report of each held deletion. */
    private final Map<String, HeldReport> reported = new ConcurrentHashMap<>();

    private record HeldReport(long generation, Instant at) {}

    ResourceDeleter(HubContext context, HandoverMatcher handovers, OwnershipEnder ender) {
        this.context = context;
        this.handovers = handovers;
        this.ender = ender;
    }

    /**
     * Remembers the orphan policy of a deletion. The garbage collector may remove its mark before the resource is
     * reconciled.
     */
    void observe(HubResource resource) {
        if (resource.hasOrphanFinalizer()) {
            orphaned.put(resource.id(), resource.uid());
        }
    }

    /** Stores a remembered orphan policy in the resource, where it survives this process, and returns the resource. */
    HubResource noteOrphanPolicy(HubResource resource) throws IOException {
        boolean asked = resource.hasOrphanFinalizer() || resource.uid().equals(orphaned.get(resource.id()));
        return asked && !resource.isNotedAsOrphaned()
                ? context.hub().writeAnnotation(resource, HubResource.ORPHANED, resource.uid())
                : resource;
    }

    /** Returns the delay after which to look at the resource again; empty = an event will tell. */
    Optional<Duration> delete(HubResource resource) throws IOException {
        AppKey key = resource.key().orElse(null);
        if (key == null) {
            return removeFinalizer(resource);
        }
        Wish owned = context.owned(key).orElse(null);
        if (owned == null) {
            return finish(resource, key);
        }
        if (ender.isDeleting(key)) {
            return awaitVerdict(resource, key, ender.delete(key));
        }
        if (isNewerThanDeletion(owned, resource) || context.hub().isBeingRemoved(resource.namespace())) {
            if (ender.pending(key).isEmpty()) {
                LOG.warn(
                        "A resource goes with its namespace or its definition, or comes from a backup, and its application stays. resource={}",
                        resource.id());
            }
            return awaitVerdict(resource, key, ender.release(owned));
        }
        Optional<ResourceHealth> handover = ender.pending(key).isPresent()
                ? Optional.empty()
                : handovers.whyWait(
                        resource, CurrentVersion.objectsOf(owned.wanted().orElseThrow()));
        if (handover.isPresent()) {
            context.report(resource, handover.get());
            return Optional.of(HandoverMatcher.RECHECK);
        }
        if (!resource.orphans() && hasLostItsTaker(resource, owned)) {
            LOG.warn(
                    "The resource that was to take over data is gone, so the application stays. resource={}",
                    resource.id());
            return awaitVerdict(
                    context.hub().writeAnnotation(resource, HubResource.ORPHANED, resource.uid()),
                    key,
                    ender.release(owned));
        }
        return resource.orphans()
                ? awaitVerdict(resource, key, ender.release(owned))
                : deleteUnlessHeld(resource, owned);
    }

    /**
     * Whether a deletion has waited for a hand-over that did not come, and would now destroy data. That is so when a refused rename is reverted, because Kubernetes cannot take a deletion back.
     */
    private static boolean hasLostItsTaker(HubResource resource, Wish owned) {
        Instant at = owned.at();
        boolean hasHandedOver = !owned.transfersOrNone().to().isEmpty()
                && (at == null
                        || at.isAfter(
                                Objects.requireNonNull(resource.deletedAt()).minus(CLOCK_SKEW)));
        return resource.status().reason().equals(HandoverMatcher.WAITING)
                && !hasHandedOver
                && HandoverMatcher.destroysData(owned.wanted().orElseThrow(), null);
    }

    /**
     * Whether the application was published long after the deletion began, as when a restored hub brings a deleted
     * resource back.
     */
    private boolean isNewerThanDeletion(Wish owned, HubResource resource) {
        Instant at = owned.at();
        return at != null
                && context.author().wrote(owned)
                && at.isAfter(Objects.requireNonNull(resource.deletedAt()).plus(CLOCK_SKEW));
    }

    private Optional<Duration> deleteUnlessHeld(HubResource resource, Wish owned) throws IOException {
        Instant now = context.clock().instant();
        Instant earliest = Objects.requireNonNull(resource.deletedAt()).plus(HandoverMatcher.GRACE);
        DeletionLimiter.Verdict verdict = limiter.verdict(
                resource,
                requestedDeletions(),
                namespace -> context.model().read(state -> state.deletionsResumedAt(namespace)),
                now);
        if (verdict == DeletionLimiter.Verdict.Hold) {
            hold(resource, owned);
            return Optional.empty();
        }
        if (verdict == DeletionLimiter.Verdict.Wait
                || (now.isBefore(earliest)
                        && HandoverMatcher.destroysData(owned.wanted().orElseThrow(), null))) {
            return Optional.of(Duration.ofMillis(500));
        }
        return awaitVerdict(resource, owned.application(), ender.delete(owned.application()));
    }

    private List<HubResource> requestedDeletions() {
        return context.hub().resources().stream()
                .filter(other -> other.deletedAt() != null
                        && other.hasFinalizer()
                        && !other.orphans()
                        && other.key().flatMap(context::owned).isPresent())
                .toList();
    }

    /** Reports a held deletion in the resource's status, and as an event for those who read only Kafka. */
    private void hold(HubResource resource, Wish owned) throws IOException {
        String message = "More than " + DeletionLimiter.MAX_DELETIONS
                + " applications were to be deleted within a minute, so this one still runs. To delete those of its namespace, run `qonnect resume --deletions -n "
                + resource.namespace() + "`. To keep this one, set spec.deletionPolicy to Orphan.";
        context.report(resource, ResourceHealth.stalled(DeletionLimiter.HELD, message));
        Instant now = context.clock().instant();
        HeldReport last = reported.get(resource.id());
        if (last == null
                || last.generation() != owned.generation()
                || now.isAfter(last.at().plus(REPORT_INTERVAL))) {
            context.writer()
                    .event(Event.of(
                            now,
                            Event.Severity.Warning,
                            EventReasons.DELETION_HELD,
                            context.owner(),
                            resource.id(),
                            null,
                            null,
                            message));
            reported.put(resource.id(), new HeldReport(owned.generation(), now));
        }
    }

    private Optional<Duration> awaitVerdict(HubResource resource, AppKey key, Optional<DeadLetter> refusal)
            throws IOException {
        if (refusal.isPresent()) {
            context.report(
                    resource,
                    PublicationState.refused(refusal.get(), false),
                    resource.status().published());
            return Optional.empty();
        }
        if (ender.pending(key)
                .filter(sent -> context.clock().instant().isAfter(sent.at().plus(SLOW_VERDICT)))
                .isPresent()) {
            context.report(
                    resource,
                    new ResourceHealth(
                            ResourceHealth.Kind.Reconciling,
                            "Deleting",
                            "Kafka has the change, and Streams has not accepted it yet"));
        }
        return SOON;
    }

    /** Lets a resource go whose application does not belong to this hub, or no longer does. */
    private Optional<Duration> finish(HubResource resource, AppKey key) throws IOException {
        if (ender.pending(key).isPresent()) {
            return removeFinalizer(resource);
        }
        ResourceStatus.Publication published = resource.status().published();
        if (published != null
                && resource.status().reason().equals(PublicationState.PUBLISHED)
                && isUnanswered(key, published)) {
            return SOON;
        }
        if (!resource.orphans() && !context.hub().isBeingRemoved(resource.namespace())) {
            // A crash may have kept a sent version out of the status, so that it still waits in the topic. The owner
            // header keeps the tombstone from deleting somebody else's application.
            ender.delete(key);
        }
        return removeFinalizer(resource);
    }

    private boolean isUnanswered(AppKey key, ResourceStatus.Publication published) {
        return context.clock().instant().isBefore(published.at().plus(PublicationState.LOST_AFTER))
                && context.model()
                                .read(state -> ChangeVerdict.of(state.view(), key, published.offset(), any -> false))
                                .outcome()
                        == ChangeVerdict.Outcome.Waiting;
    }

    private Optional<Duration> removeFinalizer(HubResource resource) throws IOException {
        context.hub()
                .writeFinalizers(
                        resource,
                        resource.finalizers().stream()
                                .filter(name -> !name.equals(HubResource.FINALIZER))
                                .toList());
        return Optional.empty();
    }

    void forget(String id) {
        orphaned.remove(id);
        reported.remove(id);
    }
}

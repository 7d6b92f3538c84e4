package io.qonnect.gateway.hub;

import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.tenant.Tenant;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes an Application resource to Kafka, and writes the application's state back to the resource's status. Every
 * step is idempotent, so the process may crash at any point. An application is deleted only through its resource's
 * finalizer; one whose resource is missing only loses its owner. Thread safe for different resources.
 */
public final class ApplicationResourceReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationResourceReconciler.class);

    private static final Optional<Duration> KAFKA_RETRY = Optional.of(Duration.ofSeconds(2));

    /** How long a resource must be missing before its application is released, so that a restore of the hub can bring it back. */
    static final Duration MISSING_TIMEOUT = Duration.ofMinutes(2);

    private final HubContext context;
    private final ResourceContentCache contents;
    private final ResourcePublisher publisher;
    private final OwnershipEnder ender;
    private final ResourceDeleter deleter;
    private final Map<AppKey, Instant> missingSince = new ConcurrentHashMap<>();

    /**
     * Creates a reconciler.
     *
     * @param author has the owner name to put on published applications, such as {@code hub/prod}, which protects them from other writers
     */
    public ApplicationResourceReconciler(
            ChangeAuthor author,
            HubApi hub,
            TenantLookup tenants,
            FederationModel model,
            UserChangeWriter writer,
            InstantSource clock) {
        context = new HubContext(author, hub, model, writer, clock);
        contents = new ResourceContentCache(model);
        HandoverMatcher handovers = new HandoverMatcher(context, contents);
        publisher = new ResourcePublisher(
                context, contents, handovers, new TenantGate(author.owner(), tenants, model, clock));
        ender = new OwnershipEnder(context);
        deleter = new ResourceDeleter(context, handovers, ender);
    }

    /** Looks at a state of a resource that may be replaced before it is reconciled. Every replica calls this for every watch event. */
    public void observe(HubResource resource) {
        deleter.observe(resource);
    }

    /**
     * Publishes or deletes the resource's application as needed, and updates the resource's finalizer and status.
     * Returns the delay after which to requeue the resource, or empty if no requeue is needed.
     */
    public Optional<Duration> reconcile(HubResource resource) throws IOException {
        resource.key().ifPresent(missingSince::remove);
        if (resource.deletedAt() != null) {
            if (!resource.hasFinalizer()) {
                return Optional.empty();
            }
            HubResource noted = deleter.noteOrphanPolicy(resource);
            return isCurrent() ? deleter.delete(noted) : KAFKA_RETRY;
        }
        if (!isCurrent()) {
            return KAFKA_RETRY;
        }
        // what was sent for an earlier resource of this name says nothing about this one
        resource.key().ifPresent(ender::forget);
        return publisher.publish(
                resource.hasFinalizer()
                        ? resource
                        : context.hub()
                                .writeFinalizers(
                                        resource,
                                        Stream.concat(resource.finalizers().stream(), Stream.of(HubResource.FINALIZER))
                                                .toList()));
    }

    /**
     * Releases an application of this hub whose resource has been missing for a while, as after its finalizer was removed by hand. Returns the delay after which to call this again, or empty if nothing is left to do.
     */
    public Optional<Duration> reconcileMissing(AppKey key) throws IOException {
        Wish owned = context.owned(key).orElse(null);
        if (owned == null || context.hub().exists(key)) {
            missingSince.remove(key);
            ender.forget(key);
            return Optional.empty();
        }
        Instant now = context.clock().instant();
        if (!now.isBefore(missingSince.computeIfAbsent(key, any -> now).plus(MISSING_TIMEOUT)) && isCurrent()) {
            if (ender.pending(key).isEmpty()) {
                LOG.warn("An application has no resource any more, and stays without an owner. application={}", key);
            }
            ender.release(owned)
                    .ifPresent(refusal ->
                            LOG.warn("An application cannot be released. application={} code={}", key, refusal.code()));
        }
        return Optional.of(MISSING_TIMEOUT.dividedBy(4));
    }

    /** Returns the applications that belong to this hub. */
    public List<AppKey> ownedApplications() {
        return context.model()
                .read(state -> state.view().wishes().values().stream()
                        .filter(wish -> !wish.deleted() && context.owner().equals(wish.owner()))
                        .map(Wish::application)
                        .toList());
    }

    /** Whether Intake has refused a resource, which a change of a neighbour may mend. */
    public static boolean isRefused(HubResource resource) {
        return resource.status().reason().equals(PublicationState.REFUSED);
    }

    /** Whether a resource may be held back by this Tenant resource. */
    public static boolean waitsFor(HubResource tenant, HubResource resource) {
        return resource.status().reason().equals(TenantGate.REASON)
                && (tenant.name().equals(resource.namespace()) || tenant.name().equals(Tenant.DEFAULT));
    }

    private boolean isCurrent() {
        return context.model().isCurrent(context.clock().instant());
    }

    /** Drops the cached state of a resource that is gone. */
    public void forget(String id) {
        contents.forget(id);
        publisher.forget(id);
        deleter.forget(id);
    }
}

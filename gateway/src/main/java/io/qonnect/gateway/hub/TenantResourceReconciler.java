package io.qonnect.gateway.hub;

import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.changes.operation.DeleteTenant;
import io.qonnect.client.changes.operation.SetTenant;
import io.qonnect.client.changes.operation.TenantOperation;
import io.qonnect.gateway.api.GatewayFederation;
import io.qonnect.gateway.hub.ResourceStatus.Publication;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes a Tenant resource to Kafka, and writes the limits and their use back to its status. Removing limits lets
 * applications move and admits those that were refused, which restoring the resource does not undo. Limits are therefore
 * removed only through the resource's finalizer, and by default only once they limit no application. Every step is
 * idempotent. Thread safe for different resources.
 */
public final class TenantResourceReconciler {
    static final String FINALIZER = "qonnect.io/tenant";
    static final String IN_USE = "InUse";
    private static final Logger LOG = LoggerFactory.getLogger(TenantResourceReconciler.class);
    private static final Optional<Duration> RECHECK = Optional.of(Duration.ofSeconds(2));

    private record WrittenStatus(String resourceVersion, TenantResourceStatus status) {}

    /** A deletion or release that was sent to end this hub's ownership of one generation of a tenant. */
    private record Ending(long generation, Instant at) {}

    private final ChangeAuthor author;
    private final String owner;
    private final TenantApi api;
    private final Supplier<List<HubResource>> applications;
    private final FederationModel model;
    private final UserChangeWriter writer;
    private final InstantSource clock;
    private final Map<String, WrittenStatus> written = new ConcurrentHashMap<>();
    private final Map<String, Ending> endings = new ConcurrentHashMap<>();
    private final Map<String, Instant> missingSince = new ConcurrentHashMap<>();

    /** The uid of each resource whose deletion has asked for Kubernetes' orphan policy, which shows only briefly. */
    private final Map<String, String> orphaned = new ConcurrentHashMap<>();

    /**
     * Creates a reconciler.
     *
     * @param author has the name under which the hub owns tenants, such as {@code hub/prod}
     * @param applications returns the hub's Application resources
     */
    public TenantResourceReconciler(
            ChangeAuthor author,
            TenantApi api,
            Supplier<List<HubResource>> applications,
            FederationModel model,
            UserChangeWriter writer,
            InstantSource clock) {
        this.author = author;
        owner = author.owner();
        this.api = api;
        this.applications = applications;
        this.model = model;
        this.writer = writer;
        this.clock = clock;
    }

    /** Looks at a state of a resource that may be replaced before it is reconciled. */
    public void observe(HubResource resource) {
        if (resource.hasOrphanFinalizer()) {
            orphaned.put(resource.name(), resource.uid());
        }
    }

    /** Publishes or deletes the resource's tenant as needed. Returns when to look again; empty = an event will tell. */
    public Optional<Duration> reconcile(HubResource resource) throws IOException {
        missingSince.remove(resource.name());
        boolean hasFinalizer = resource.finalizers().contains(FINALIZER);
        if (!model.isCurrent(clock.instant())) {
            return RECHECK;
        }
        if (resource.deletedAt() != null) {
            return hasFinalizer ? delete(resource) : Optional.empty();
        }
        return publish(
                hasFinalizer
                        ? resource
                        : api.writeFinalizers(
                                resource,
                                Stream.concat(resource.finalizers().stream(), Stream.of(FINALIZER))
                                        .toList()));
    }

    private Optional<Duration> publish(HubResource resource) throws IOException {
        Instant now = clock.instant();
        TenantPublicationState state = TenantPublicationState.of(resource, owner, model, now);
        Publication sent = resource.status().published();
        if (state.mustSend()) {
            long offset = send(
                    new SetTenant(
                            resource.name(),
                            TenantDocumentCodec.of(
                                    TenantResourceReader.read(resource).orElseThrow())),
                    ChangeHeaders.by(resource.onlyTakesOver() ? owner : author.of(resource))
                            .ownedBy(owner)
                            .takingOver(resource.asksToTakeOver()));
            sent = new Publication(
                    resource.generation(), resource.takeOver(), offset, now.truncatedTo(ChronoUnit.SECONDS), null);
        }
        report(resource, state, sent);
        return state.health().kind() == ResourceHealth.Kind.Reconciling ? RECHECK : Optional.empty();
    }

    /** Sends an operation without predicting Intake's verdict, because the status reports the real one. */
    private long send(TenantOperation operation, ChangeHeaders headers) {
        ChangeContext context = new GatewayFederation(model, writer).changeOfHub(headers, clock.instant());
        return operation.send(context, operation.document()).offset();
    }

    private Optional<Duration> delete(HubResource resource) throws IOException {
        String name = resource.name();
        Publication sent = resource.status().published();
        if (sent != null && isUnanswered(name, sent)) {
            return RECHECK;
        }
        Tenant tenant = owned(name, sent).orElse(null);
        if (tenant == null) {
            api.writeFinalizers(
                    resource,
                    resource.finalizers().stream()
                            .filter(other -> !other.equals(FINALIZER))
                            .toList());
            return Optional.empty();
        }
        boolean keepsLimits =
                resource.orphans() || resource.uid().equals(orphaned.get(name)) || api.isDefinitionBeingRemoved();
        if (!keepsLimits && resource.deletionPolicy() == null && isInUse(name)) {
            report(resource, TenantPublicationState.of(ResourceHealth.stalled(IN_USE, inUseMessage(name))), sent);
            return Optional.empty();
        }
        end(tenant, keepsLimits);
        report(
                resource,
                TenantPublicationState.of(new ResourceHealth(
                        ResourceHealth.Kind.Reconciling,
                        "Deleting",
                        "Kafka has the " + (keepsLimits ? "release" : "deletion")
                                + ", and Streams has not accepted it yet.")),
                sent);
        return RECHECK;
    }

    /** Returns why the deletion of a resource waits, and how to go on. */
    static String inUseMessage(String name) {
        return "The limits of " + name + " stay in force, and the deletion waits, until they limit no application."
                + " To go on at once, set spec.deletionPolicy to Delete, which removes the limits, or to Orphan, which keeps them.";
    }

    /** Whether Intake may still accept a record, which would leave limits behind that no resource declares. */
    private boolean isUnanswered(String name, Publication sent) {
        return clock.instant().isBefore(sent.at().plus(TenantPublicationState.RETRY_AFTER))
                && model.read(state -> TenantResolver.generation(state.view().tenants(), name) < sent.offset()
                        && TenantPublicationState.refusal(state.view(), name, sent.offset())
                                .isEmpty());
    }

    /** Whether the tenant limits an application, or a resource that is refused now and would be accepted without it. */
    private boolean isInUse(String name) {
        List<String> namespaces = applications.get().stream()
                .map(HubResource::namespace)
                .distinct()
                .toList();
        return TenantResourceReader.applicationsUnder(name, model) > 0
                || model.read(state -> namespaces.stream()
                        .anyMatch(namespace -> TenantResourceReader.limits(name, namespace, state.view())));
    }

    /** Returns the tenant if this hub has written it. A Streams of an earlier release notes no owner. */
    private Optional<Tenant> owned(String name, @Nullable Publication sent) {
        return model.read(state -> TenantResolver.declared(state.view().tenants(), name))
                .filter(tenant -> owner.equals(tenant.owner())
                        || (tenant.owner() == null && sent != null && sent.offset() == tenant.generation()));
    }

    /** Sends the tenant's deletion, or its limits without an owner, unless that record is on its way. */
    private void end(Tenant tenant, boolean keepsLimits) {
        String name = tenant.namespace();
        Instant now = clock.instant();
        Ending last = endings.get(name);
        if (last != null
                && last.generation() == tenant.generation()
                && now.isBefore(last.at().plus(TenantPublicationState.RETRY_AFTER))) {
            return;
        }
        if (keepsLimits) {
            send(
                    new SetTenant(name, TenantDocumentCodec.of(tenant)),
                    ChangeHeaders.by(owner).takingOver(true));
            LOG.warn("A tenant has no resource any more, and its limits stay without an owner. tenant={}", name);
        } else {
            send(new DeleteTenant(name), ChangeHeaders.by(owner).ownedBy(owner));
        }
        endings.put(name, new Ending(tenant.generation(), now));
    }

    /**
     * Releases a tenant of this hub whose resource has been missing for a while, and keeps its limits. Returns when to
     * call this again; empty = nothing is left to do.
     */
    public Optional<Duration> reconcileMissing(String name) throws IOException {
        Tenant tenant = owned(name, null).orElse(null);
        if (tenant == null || api.find(name).isPresent()) {
            missingSince.remove(name);
            endings.remove(name);
            return Optional.empty();
        }
        Instant now = clock.instant();
        Duration timeout = ApplicationResourceReconciler.MISSING_TIMEOUT;
        if (!now.isBefore(missingSince.computeIfAbsent(name, any -> now).plus(timeout)) && model.isCurrent(now)) {
            end(tenant, true);
        }
        return Optional.of(timeout.dividedBy(4));
    }

    /** Returns the names of the tenants that belong to this hub. */
    public List<String> ownedTenants() {
        return model.read(state -> TenantResolver.allDeclared(state.view().tenants())
                .filter(tenant -> owner.equals(tenant.owner()))
                .map(Tenant::namespace)
                .toList());
    }

    private void report(HubResource resource, TenantPublicationState state, @Nullable Publication sent)
            throws IOException {
        TenantResourceStatus status = TenantResourceStatus.of(resource, state, sent, model, clock.instant());
        if (new WrittenStatus(resource.resourceVersion(), status).equals(written.get(resource.name()))) {
            return;
        }
        written.put(
                resource.name(),
                new WrittenStatus(api.writeStatus(resource, status).resourceVersion(), status));
        ResourceHealth health = state.health();
        if (health.kind() == ResourceHealth.Kind.Stalled
                && !health.reason().equals(resource.status().reason())) {
            api.writeEvent(resource, health);
        }
    }

    /** Drops the cached state of a resource that is gone. */
    public void forget(String name) {
        written.remove(name);
        orphaned.remove(name);
    }
}

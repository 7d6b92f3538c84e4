package io.qonnect.gateway.hub;

import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.changes.TenantRefusal;
import io.qonnect.client.store.FederationView;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far a Tenant resource has got in Kafka.
 *
 * @param mustSend whether the resource's limits are to be sent now
 * @param code the error code of a refusal; null = the resource is not refused
 */
record TenantPublicationState(
        ResourceHealth health, boolean mustSend, @Nullable String code) {
    /** The time after which a tenant is sent again if Intake has not answered, or did not know one of its fields. */
    static final Duration RETRY_AFTER = Duration.ofMinutes(2);

    private static final ResourceHealth IN_FORCE =
            new ResourceHealth(ResourceHealth.Kind.Ready, "InForce", "The limits hold for what is published.");

    static TenantPublicationState of(ResourceHealth health) {
        return new TenantPublicationState(health, false, null);
    }

    static TenantPublicationState waiting(boolean mustSend) {
        return new TenantPublicationState(
                new ResourceHealth(
                        ResourceHealth.Kind.Reconciling,
                        PublicationState.PUBLISHED,
                        "Kafka has the change, and Streams has not accepted it yet."),
                mustSend,
                null);
    }

    /**
     * Compares a resource with the tenant in Kafka.
     *
     * @param owner the name under which this hub owns tenants
     */
    static TenantPublicationState of(HubResource resource, String owner, FederationModel model, Instant now) {
        ReadResult<Tenant> read = TenantResourceReader.read(resource);
        if (!read.isOk()) {
            PublicationState invalid = PublicationState.invalid(read.problems());
            return new TenantPublicationState(invalid.health(), false, invalid.code());
        }
        return model.read(state -> compare(resource, read.orElseThrow(), owner, state.view(), now));
    }

    private static TenantPublicationState compare(
            HubResource resource, Tenant wanted, String owner, FederationView view, Instant now) {
        Optional<Tenant> current = TenantResolver.declared(view.tenants(), resource.name());
        boolean same = current.filter(wanted::hasLimitsOf).isPresent();
        boolean owned = current.map(Tenant::owner).equals(Optional.of(owner));
        // a new generation is sent even if Kafka has its limits, because an earlier generation may still be on its way
        ResourceStatus.Publication sent = resource.status().published();
        if (sent == null || !sent.isOf(resource)) {
            return waiting(true);
        }
        if (same && owned) {
            return of(IN_FORCE);
        }
        long generation = TenantResolver.generation(view.tenants(), resource.name());
        boolean overdue = now.isAfter(sent.at().plus(RETRY_AFTER));
        Optional<DeadLetter> refusal = refusal(view, resource.name(), sent.offset());
        if (refusal.isPresent()) {
            String code = refusal.get().code();
            boolean mayPass = code.equals(ErrorCodes.TENANT_OWNED)
                    ? current.map(Tenant::owner).isEmpty()
                    : overdue;
            return new TenantPublicationState(
                    ResourceHealth.stalled(PublicationState.REFUSED, TenantRefusal.sentence(refusal.get())),
                    mayPass,
                    code);
        }
        if (generation > sent.offset()) {
            return of(replaced(owned, current.isEmpty()));
        }
        // a Streams of an earlier release accepts limits that it knows, and notes no owner
        return same && generation == sent.offset()
                ? new TenantPublicationState(IN_FORCE, now.isAfter(sent.at().plus(PublicationState.LOST_AFTER)), null)
                : waiting(overdue);
    }

    /** Returns Intake's refusal of a record. In a new Kafka, a remembered offset may be that of another record. */
    static Optional<DeadLetter> refusal(FederationView view, String name, long offset) {
        return view.refusedSpec(offset)
                .filter(letter -> TenantDocumentCodec.key(name).equals(letter.key()));
    }

    private static ResourceHealth replaced(boolean byThisHub, boolean deleted) {
        String remedy = " To publish this resource again, change it, or give its annotation " + HubResource.TAKE_OVER
                + " a new value.";
        return byThisHub
                ? ResourceHealth.stalled(
                        "Superseded", "Kafka has newer limits from this hub, as after a restore of the hub." + remedy)
                : ResourceHealth.stalled(
                        "TakenOver",
                        "The tenant was " + (deleted ? "deleted" : "changed") + " after this resource was published."
                                + remedy);
    }
}

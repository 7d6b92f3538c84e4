package io.qonnect.gateway.hub;

import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds an Application resource back until the Tenant resource of its namespace is in force. Tools apply the objects of one
 * commit in any order, and what Intake accepts without limits stays allowed. Thread safe.
 */
final class TenantGate {
    static final String REASON = "WaitingForTenant";

    /** How long a change in a namespace without a tenant of its own waits for one that the same commit may bring. */
    static final Duration GRACE = Duration.ofSeconds(5);

    /**
     * Why a resource is held back.
     *
     * @param recheck when to look again; empty = a change of the tenant will tell
     */
    record Hold(ResourceHealth health, Optional<Duration> recheck) {}

    private record Sighting(String uid, long generation, Instant at) {}

    private final String owner;
    private final TenantLookup api;
    private final FederationModel model;
    private final InstantSource clock;
    private final Map<String, Sighting> sightings = new ConcurrentHashMap<>();

    TenantGate(String owner, TenantLookup api, FederationModel model, InstantSource clock) {
        this.owner = owner;
        this.api = api;
        this.model = model;
        this.clock = clock;
    }

    /** Returns why a resource must not be published now; empty = it may be. */
    Optional<Hold> check(HubResource application) throws IOException {
        Optional<HubResource> own = api.find(application.namespace());
        if (own.isPresent()) {
            return waitFor(own.get());
        }
        if (isDeclared(application.namespace())) {
            return Optional.empty();
        }
        Duration left = graceLeft(application);
        if (left.compareTo(Duration.ZERO) > 0 && api.isServed()) {
            return Optional.of(new Hold(
                    new ResourceHealth(
                            ResourceHealth.Kind.Reconciling,
                            REASON,
                            "The namespace has no tenant of its own, so the change waits " + GRACE.toSeconds()
                                    + " s for one from the same commit."),
                    Optional.of(left)));
        }
        return api.find(Tenant.DEFAULT).flatMap(this::waitFor);
    }

    private Optional<Hold> waitFor(HubResource tenant) {
        if (tenant.deletedAt() != null) {
            return Optional.empty();
        }
        TenantPublicationState state = TenantPublicationState.of(tenant, owner, model, clock.instant());
        ResourceHealth.Kind kind = state.health().kind();
        // limits that are in force already stand in for a change of them that has failed
        boolean failedWithoutLimits = state.code() != null && !isDeclared(tenant.name());
        if (kind != ResourceHealth.Kind.Reconciling && !failedWithoutLimits) {
            return Optional.empty();
        }
        String message = "The Tenant resource " + tenant.name()
                + (failedWithoutLimits
                        ? " is " + state.health().reason() + ". Ask an operator to correct it."
                        : " is not in force yet.");
        return Optional.of(new Hold(new ResourceHealth(kind, REASON, message), Optional.empty()));
    }

    private boolean isDeclared(String name) {
        return model.read(state -> TenantResolver.declared(state.view().tenants(), name))
                .isPresent();
    }

    /** Returns the rest of the grace period. In a hub that does not use Tenant resources, only a new resource gets one. */
    private Duration graceLeft(HubResource application) {
        ResourceStatus.Publication sent = application.status().published();
        if (sent != null && (sent.generation() == application.generation() || !api.hasAny())) {
            return Duration.ZERO;
        }
        Instant now = clock.instant();
        Sighting first = sightings.merge(
                application.id(),
                new Sighting(application.uid(), application.generation(), now),
                (old, next) -> old.uid().equals(next.uid()) && old.generation() == next.generation() ? old : next);
        return Duration.between(now, first.at().plus(GRACE));
    }

    void forget(String id) {
        sightings.remove(id);
    }
}

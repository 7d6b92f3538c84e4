package io.qonnect.gateway.hub;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.SentChange;
import io.qonnect.client.changes.UserChangeWriter;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.gateway.api.GatewayFederation;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The services that the parts of the reconciler share: the hub's API server, the federation, and the name under which the hub owns applications.
 * @param author knows that name, and who has changed a resource
 */
record HubContext(
        ChangeAuthor author, HubApi hub, FederationModel model, UserChangeWriter writer, InstantSource clock) {
    /** The condition reasons that every change goes through. No Kubernetes Event is written for them. */
    private static final Set<String> ROUTINE =
            Set.of(PublicationState.PUBLISHED, TenantGate.REASON, "Accepted", "Placing", "Retiring", "Deleting");

    ChangeContext change(ChangeHeaders headers) {
        return new GatewayFederation(model, writer).changeOfHub(headers, clock.instant());
    }

    String owner() {
        return author.owner();
    }

    ChangeHeaders headers() {
        return ChangeHeaders.by(owner()).ownedBy(owner());
    }

    /** Returns the current version of an application; empty = it does not exist, or is deleted. */
    Optional<Wish> current(AppKey key) {
        return model.read(state -> Optional.ofNullable(state.view().wishes().get(key)))
                .filter(wish -> !wish.deleted());
    }

    /** Returns the current version of an application if it belongs to this hub. */
    Optional<Wish> owned(AppKey key) {
        return current(key).filter(wish -> owner().equals(wish.owner()));
    }

    ChangeVerdict verdict(SentChange sent) {
        return model.read(state -> sent.verdict(state.view()));
    }

    /** Writes the status of a resource if it differs, and an Event if it stalls or its reason is new and worth one. */
    void report(HubResource resource, PublicationState state, ResourceStatus.@Nullable Publication sent)
            throws IOException {
        ResourceStatus status = state.status(resource, sent, clock.instant());
        if (status.equals(resource.status())) {
            return;
        }
        hub.writeStatus(resource, status);
        boolean stalls = status.kind() == ResourceHealth.Kind.Stalled
                && resource.status().kind() != ResourceHealth.Kind.Stalled;
        if ((stalls || !status.reason().equals(resource.status().reason())) && !ROUTINE.contains(status.reason())) {
            hub.writeEvent(resource, state.health());
        }
    }

    /** Reports why a resource waits, and keeps the record of its last publication. */
    void report(HubResource resource, ResourceHealth health) throws IOException {
        report(resource, PublicationState.of(health), resource.status().published());
    }
}

package io.qonnect.gateway.model;

import io.qonnect.kb.name.AppKey;
import java.util.Set;

/** The applications and clusters that have changed. */
public record FederationModelChanges(Set<AppKey> applications, Set<String> clusters) {
    public FederationModelChanges {
        applications = Set.copyOf(applications);
        clusters = Set.copyOf(clusters);
    }
}

package io.qonnect.gateway.model;

import io.qonnect.gateway.access.Rights;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The applications and clusters that have changed.
 *
 * @param changedByNeighbours applications whose status has changed only in what it says of another namespace
 */
public record FederationModelChanges(Set<AppKey> applications, Set<AppKey> changedByNeighbours, Set<String> clusters) {
    public FederationModelChanges {
        applications = Set.copyOf(applications);
        changedByNeighbours = Set.copyOf(changedByNeighbours);
        clusters = Set.copyOf(clusters);
    }

    /** Returns the changed applications that a user may be told of, in order. The moment of a neighbour's change is the neighbour's too. */
    public List<AppKey> applicationsFor(Rights rights) {
        return Stream.concat(applications.stream(), rights.view().all() ? changedByNeighbours.stream() : Stream.empty())
                .filter(rights::shows)
                .distinct()
                .sorted()
                .toList();
    }
}

package io.qonnect.agent.reconcile.handover;

import java.util.Set;

/**
 * The applications of a namespace with which one application exchanges objects in this cluster.
 *
 * @param givers names of the applications from which it takes objects
 * @param takers names of the applications that take objects from it
 */
public record HandoverPartners(Set<String> givers, Set<String> takers) {
    public static final HandoverPartners NONE = new HandoverPartners(Set.of(), Set.of());
}

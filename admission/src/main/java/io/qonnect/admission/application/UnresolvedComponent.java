package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.manifest.ComponentResourceRequest;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.Tier;
import java.util.List;
import java.util.Optional;

/**
 * A component whose connections are not resolved yet, because resolving them requires all components to have been read.
 *
 * @param at the component as written in the document
 * @param name empty = the name is missing or invalid
 * @param affinity empty = the application's value applies
 * @param startDeadline in seconds; empty = the application's value applies
 * @param adopt empty = the application's value applies
 */
record UnresolvedComponent(
        LocatedValue at,
        Optional<String> name,
        List<Tier> tiers,
        int replicas,
        ComponentResourceRequest requested,
        Optional<ClusterAffinity> affinity,
        Optional<Integer> startDeadline,
        Optional<Boolean> adopt,
        Optional<ServiceLevel> serviceLevel,
        Optional<Spread> spread,
        Optional<DataSpec> data,
        List<Manifest> manifests) {
    UnresolvedComponent withManifests(List<Manifest> others) {
        return new UnresolvedComponent(
                at,
                name,
                tiers,
                replicas,
                requested,
                affinity,
                startDeadline,
                adopt,
                serviceLevel,
                spread,
                data,
                others);
    }
}

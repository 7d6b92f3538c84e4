package io.qonnect.qos.filter;

import io.qonnect.kb.application.ComponentSecrets;

/**
 * Rejects a cluster for a component with Secrets if only its own reports make it match the component's label selector.
 * A copy that runs there stays, so requiring declared labels stops and moves nothing.
 */
final class DeclaredLabelFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        return Feasibility.unless(ClusterAttributes.of(c.cluster())
                .untrustedMatch(c.component())
                .filter(refusal -> !c.present() && ComponentSecrets.hasAny(c.component())));
    }
}

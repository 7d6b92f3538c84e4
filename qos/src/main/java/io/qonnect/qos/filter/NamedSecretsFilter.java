package io.qonnect.qos.filter;

import java.util.Optional;

/** Rejects a cluster that is declared with {@code secrets: Named} for a component with Secrets that does not name it. */
final class NamedSecretsFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        // scoring asks for each component and cluster, and few clusters are declared so
        return Feasibility.unless(
                c.cluster().onlyNamedSecrets()
                        ? ClusterAttributes.of(c.cluster()).ownNamingMismatch(c.component())
                        : Optional.empty());
    }
}

package io.qonnect.qos.filter;

/** Rejects a cluster that is declared with {@code secrets: Named} for a component with Secrets that does not name it. */
final class NamedSecretsFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        return Feasibility.unless(ClusterAttributes.of(c.cluster()).ownNamingMismatch(c.component()));
    }
}

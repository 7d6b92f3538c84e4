package io.qonnect.client.changes.warning;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what is probably a mistake in a valid tenant. Nothing is refused for it, since a cluster may join later and two
 * teams may share a host on purpose.
 */
public final class TenantWarnings {
    private static final int MAX_WARNINGS = 20;

    private TenantWarnings() {}

    /**
     * Returns the first warnings about a tenant.
     *
     * @param tenants the newest record of each tenant
     * @param namesOthers whether the reader may learn the names and hosts of other tenants
     */
    public static List<Warning> of(
            Tenant tenant, Collection<ClusterRegistration> clusters, Map<String, Tenant> tenants, boolean namesOthers) {
        List<String> members = clusters.stream()
                .filter(cluster -> !cluster.forgotten())
                .map(ClusterRegistration::name)
                .toList();
        return Stream.concat(
                        tenant.clusters().stream()
                                .filter(name -> !members.contains(name))
                                .map(name -> unknownCluster(name, members)),
                        tenant.hosts().stream()
                                .flatMap(host -> sharedHost(tenant, host, tenants, namesOthers).stream()))
                .limit(MAX_WARNINGS)
                .toList();
    }

    private static Warning unknownCluster(String name, List<String> members) {
        return WarningCode.TENANT_CLUSTER_UNKNOWN.of(
                name, DidYouMean.nearest(name, members).orElse(""));
    }

    private static Optional<Warning> sharedHost(
            Tenant tenant, String host, Map<String, Tenant> tenants, boolean namesOthers) {
        return TenantResolver.allDeclared(tenants)
                .filter(other -> !other.namespace().equals(tenant.namespace()))
                .flatMap(other -> other.hosts().stream()
                        .filter(theirs -> overlap(host, theirs))
                        .map(theirs -> namesOthers
                                ? WarningCode.HOST_OVERLAPS.of(host, other.namespace(), theirs)
                                : WarningCode.HOST_OVERLAPS.of(host, "", "")))
                .findFirst()
                .or(() -> tenant.namespace().equals(Tenant.DEFAULT)
                        ? Optional.of(WarningCode.HOST_OF_DEFAULT_TENANT.of(host))
                        : Optional.empty());
    }

    /** Whether some name matches both hosts, each of which may be a wildcard. */
    private static boolean overlap(String one, String other) {
        return one.equals(other) || covers(one, other) || covers(other, one);
    }

    private static boolean covers(String wildcard, String host) {
        return wildcard.startsWith("*.") && host.endsWith(wildcard.substring(1));
    }
}

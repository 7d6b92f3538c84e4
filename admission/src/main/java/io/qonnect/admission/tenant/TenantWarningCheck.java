package io.qonnect.admission.tenant;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what is probably a mistake in a valid tenant. Nothing is refused for it, since a cluster may join later and two
 * teams may share a host on purpose.
 */
public final class TenantWarningCheck {
    private static final int MAX_WARNINGS = 20;

    /**
     * One probable mistake.
     *
     * @param neighbour the other tenant and its host, for readers who may see all tenants; null = none is involved
     */
    public record Warning(String sentence, @Nullable String neighbour) {
        public String sentenceForOperators() {
            return neighbour == null ? sentence : sentence + " " + neighbour;
        }
    }

    private TenantWarningCheck() {}

    /**
     * Returns the first warnings about a tenant.
     *
     * @param tenants the newest record of each tenant
     */
    public static List<Warning> warnings(
            Tenant tenant, Collection<ClusterRegistration> clusters, Map<String, Tenant> tenants) {
        List<String> members = clusters.stream()
                .filter(cluster -> !cluster.forgotten())
                .map(ClusterRegistration::name)
                .toList();
        return Stream.concat(
                        tenant.clusters().stream()
                                .filter(name -> !members.contains(name))
                                .map(name -> unknownCluster(name, members)),
                        tenant.hosts().stream().flatMap(host -> sharedHost(tenant, host, tenants).stream()))
                .limit(MAX_WARNINGS)
                .toList();
    }

    private static Warning unknownCluster(String name, List<String> members) {
        return new Warning(
                "No cluster is named \"" + name + "\", so nothing is placed there."
                        + DidYouMean.nearest(name, members)
                                .map(near -> " Did you mean \"" + near + "\"?")
                                .orElse(""),
                null);
    }

    private static Optional<Warning> sharedHost(Tenant tenant, String host, Map<String, Tenant> tenants) {
        return TenantResolver.allDeclared(tenants)
                .filter(other -> !other.namespace().equals(tenant.namespace()))
                .flatMap(other -> other.hosts().stream()
                        .filter(theirs -> overlap(host, theirs))
                        .map(theirs -> new Warning(
                                "The host " + host
                                        + " overlaps with a host of another tenant, so either can take the other's traffic.",
                                "The tenant " + other.namespace() + " has " + theirs + ".")))
                .findFirst()
                .or(() -> tenant.namespace().equals(Tenant.DEFAULT)
                        ? Optional.of(new Warning(
                                "Every namespace without a tenant may serve " + host
                                        + ", so each can take the others' traffic.",
                                null))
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
